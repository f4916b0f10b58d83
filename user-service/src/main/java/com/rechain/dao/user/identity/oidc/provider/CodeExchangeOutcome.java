package com.rechain.dao.user.identity.oidc.provider;

/** The result of exchanging an OpenID Connect authorization code at the provider. */
public sealed interface CodeExchangeOutcome {
    /** The code is valid, and {@code claims} describe its user. */
    record Proved(ProviderClaims claims) implements CodeExchangeOutcome {}

    /**
     * The code or the ID token is invalid.
     *
     * @param reason the cause, for the operators' log
     */
    record Refused(String reason) implements CodeExchangeOutcome {}
}
