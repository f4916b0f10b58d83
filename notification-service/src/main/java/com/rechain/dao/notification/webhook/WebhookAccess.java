package com.rechain.dao.notification.webhook;

import com.rechain.dao.notification.facts.client.AdminCheck;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Optional;
import java.util.UUID;

/** Decides who may manage the webhooks of a space: its admins and owners. */
@ApplicationScoped
public class WebhookAccess {
    private final AdminCheck admins;

    WebhookAccess(AdminCheck admins) {
        this.admins = admins;
    }

    /** Returns the error for a user who may not manage the space's webhooks; otherwise empty. */
    public Optional<Problem> refusal(UUID spaceId, UUID userId) {
        return admins.refusal(
                spaceId,
                userId,
                PlatformProblem.FORBIDDEN.with(
                        "Only admins and owners of the space may manage its webhooks."),
                PlatformProblem.NOT_FOUND.with(
                        "There is no space " + spaceId + ", or you may not see it."));
    }
}
