package com.rechain.dao.proposal;

import com.rechain.dao.platform.runtime.production.ProductionCheck;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Warns in production if the configuration lets webhooks reach some hosts without TLS, or in the
 * internal network. Such exceptions are meant for tests, because every author of a proposal can use
 * them.
 */
@ApplicationScoped
public class WebhookHostsCheck implements ProductionCheck {
    private final ProposalConfig.Webhook config;

    WebhookHostsCheck(ProposalConfig config) {
        this.config = config.webhook();
    }

    @Override
    public List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        Set<String> plain = config.plainHosts().orElse(Set.of());
        if (!plain.isEmpty()) {
            findings.add(
                    Finding.warn(
                            "dao.proposal.webhook.plain-hosts ("
                                    + plain
                                    + "): webhooks to these hosts may be sent without TLS. Remove the setting in production"));
        }
        Set<String> inside = config.privateHosts().orElse(Set.of());
        if (!inside.isEmpty()) {
            findings.add(
                    Finding.warn(
                            "dao.proposal.webhook.private-hosts ("
                                    + inside
                                    + "): webhooks of any proposal can reach these hosts in the internal network. Remove the setting in production"));
        }
        return findings;
    }
}
