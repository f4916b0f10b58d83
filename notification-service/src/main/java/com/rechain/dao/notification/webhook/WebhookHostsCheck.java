package com.rechain.dao.notification.webhook;

import com.rechain.dao.platform.runtime.production.ProductionCheck;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Warns in production if the configuration lets webhooks reach some hosts without TLS, or in the
 * internal network. Such exceptions are meant for tests, because every admin of a space can use
 * them.
 */
@ApplicationScoped
public class WebhookHostsCheck implements ProductionCheck {
    private final WebhookConfig config;

    WebhookHostsCheck(WebhookConfig config) {
        this.config = config;
    }

    @Override
    public List<Finding> findings() {
        return Stream.concat(
                        warning(
                                "dao.webhook.plain-hosts",
                                config.plainHosts().orElse(Set.of()),
                                "webhooks to these hosts may be sent without TLS"),
                        warning(
                                "dao.webhook.private-hosts",
                                config.privateHosts().orElse(Set.of()),
                                "webhooks of any space can reach these hosts in the internal network"))
                .toList();
    }

    private static Stream<Finding> warning(String setting, Set<String> hosts, String effect) {
        return hosts.isEmpty()
                ? Stream.empty()
                : Stream.of(
                        Finding.warn(
                                "%s (%s): %s. Remove the setting in production"
                                        .formatted(setting, hosts, effect)));
    }
}
