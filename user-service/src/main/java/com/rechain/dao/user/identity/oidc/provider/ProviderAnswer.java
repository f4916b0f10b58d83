package com.rechain.dao.user.identity.oidc.provider;

/** The result of exchanging an OpenID Connect authorization code at the provider. */
public sealed interface ProviderAnswer {
    /** The code is valid, and {@code claims} describe its user. */
    record Proved(ProviderClaims claims) implements ProviderAnswer {}

    /**
     * The code or the ID token is invalid.
     *
     * @param reason the cause, for the operators' log
     */
    record Refused(String reason) implements ProviderAnswer {}
}
