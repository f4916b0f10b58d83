package com.rechain.dao.proposal.proposal.execution;

import com.rechain.dao.proposal.proposal.action.Action;
import com.rechain.dao.proposal.proposal.execution.attempt.ActionResult;
import com.rechain.dao.proposal.proposal.execution.attempt.LeasedAction;
import com.rechain.dao.proposal.proposal.execution.webhook.WebhookSender;
import jakarta.enterprise.context.ApplicationScoped;

/** Carries out one action of an accepted proposal, such as a webhook. Call outside transactions. */
@ApplicationScoped
public class ActionRunner {
    private final WebhookSender webhooks;
    private final ExecutionClient users;

    ActionRunner(WebhookSender webhooks, ExecutionClient users) {
        this.webhooks = webhooks;
        this.users = users;
    }

    /** Carries out {@code leased} once, without retries. */
    ActionResult run(LeasedAction leased) {
        return switch (leased.action()) {
            case Action.Webhook webhook -> webhooks.send(leased, webhook);
            case Action.Role _, Action.Settings _ -> users.execute(leased);
            case Action.Manual _ ->
                    throw new IllegalArgumentException("Manual actions are done by people");
        };
    }
}
