package com.rechain.dao.proposal.proposal.execution.webhook;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.rechain.dao.platform.background.webhook.AddressGuard;
import com.rechain.dao.platform.background.webhook.WebhookClient;
import com.rechain.dao.platform.background.webhook.WebhookKeys;
import com.rechain.dao.platform.background.webhook.WebhookRequest;
import com.rechain.dao.platform.background.webhook.WebhookResult;
import com.rechain.dao.proposal.ProposalConfig;
import com.rechain.dao.proposal.proposal.action.Action;
import com.rechain.dao.proposal.proposal.execution.attempt.ActionResult;
import com.rechain.dao.proposal.proposal.execution.attempt.LeasedAction;
import com.rechain.dao.tally.json.CanonicalJson;
import io.vertx.core.Vertx;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.util.Optional;
import java.util.Set;

/**
 * Sends the webhooks of proposals. Each attempt sends the same canonical JSON and the same delivery
 * id.
 */
@ApplicationScoped
public class WebhookSender {
    private final WebhookKeys keys;
    private final WebhookClient client;

    WebhookSender(WebhookKeys keys, ProposalConfig config, Clock clock, Vertx vertx) {
        this.keys = keys;
        Set<String> privateHosts = config.webhook().privateHosts().orElse(Set.of());
        this.client =
                new WebhookClient(
                        new AddressGuard(privateHosts), config.webhook().timeout(), clock, vertx);
    }

    @PreDestroy
    void close() {
        client.close();
    }

    /** Sends {@code webhook} once, without retries. */
    public ActionResult send(LeasedAction leased, Action.Webhook webhook) {
        Optional<String> key = keys.of(leased.proposal().spaceId());
        if (key.isEmpty()) {
            return new ActionResult.Refused("Webhooks are turned off on this platform");
        }
        WebhookRequest request =
                new WebhookRequest(
                        webhook.url(),
                        webhook.headers(),
                        key.get(),
                        leased.executionId(),
                        body(leased));
        return switch (client.send(request)) {
            case WebhookResult.Done(String detail) -> new ActionResult.Done(detail);
            case WebhookResult.Unsure(String detail, _) -> new ActionResult.Unsure(detail);
            case WebhookResult.Refused(String detail, _) -> new ActionResult.Refused(detail);
        };
    }

    private static String body(LeasedAction leased) {
        return CanonicalJson.text(
                JsonNodeFactory.instance
                        .objectNode()
                        .put("deliveryId", leased.executionId().toString())
                        .put("proposalId", leased.proposalId().toString())
                        .put("spaceId", leased.proposal().spaceId().toString())
                        .put("proposalNumber", leased.proposal().number())
                        .put("title", leased.title())
                        .put("action", leased.position())
                        .put("actionsHash", leased.actionsHash()));
    }
}
