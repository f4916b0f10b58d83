package com.rechain.dao.user.identity.oidc.config;

import java.net.URI;
import java.util.Optional;

/** The settings of the OpenID Connect provider, complete and checked. */
public record ProviderSettings(String issuer, String clientId, String clientSecret, String name) {
    /** The settings in {@code config}; empty if {@link OidcCheck} finds a flaw in them. */
    public static Optional<ProviderSettings> of(OidcConfig config) {
        if (config.issuer().isEmpty() || !OidcCheck.flaws(config).isEmpty()) {
            return Optional.empty();
        }
        String issuer = config.issuer().get();
        return Optional.of(
                new ProviderSettings(
                        issuer,
                        config.clientId().orElseThrow(),
                        config.clientSecret().orElseThrow(),
                        config.name().orElseGet(() -> URI.create(issuer).getHost())));
    }

    /** Leaves the secret out, so that no log has it. */
    @Override
    public String toString() {
        return "ProviderSettings[" + issuer + "]";
    }
}
