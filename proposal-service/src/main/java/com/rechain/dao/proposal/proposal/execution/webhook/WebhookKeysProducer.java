package com.rechain.dao.proposal.proposal.execution.webhook;

import com.rechain.dao.platform.background.webhook.WebhookKeys;
import com.rechain.dao.proposal.ProposalConfig;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;

/** Provides each space's webhook signing key, derived from the secret in {@link ProposalConfig}. */
@Singleton
public class WebhookKeysProducer {
    @Produces
    @Singleton
    WebhookKeys keys(ProposalConfig config) {
        return new WebhookKeys(config.webhook().secret().map(String::valueOf));
    }
}
