package com.rechain.dao.user.identity.oidc.provider;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.user.identity.oidc.config.ProviderUrls;
import java.io.IOException;
import java.net.URI;
import org.jspecify.annotations.Nullable;

/**
 * A provider's endpoints (OpenID Connect Discovery 1.0).
 *
 * @param authorization where people sign in
 * @param token where codes are exchanged for tokens
 * @param keys the URL of the keys that sign ID tokens
 * @param userInfo serves claims that the ID token omits; null if the provider has none
 * @param secretInBody whether the client secret is sent in the body, because the provider does not
 *     accept it in the header
 */
record ProviderMetadata(
        URI authorization, URI token, URI keys, @Nullable URI userInfo, boolean secretInBody) {
    /**
     * Parses the discovery document of {@code issuer}.
     *
     * @throws IOException if it is incomplete, belongs to another issuer or has unsafe URLs
     */
    static ProviderMetadata read(JsonNode document, String issuer) throws IOException {
        String named = document.path("issuer").asText();
        if (!named.equals(issuer)) {
            throw new IOException(
                    "it calls itself " + named + ", so dao.oidc.issuer must be exactly that");
        }
        return new ProviderMetadata(
                address(document, "authorization_endpoint"),
                address(document, "token_endpoint"),
                address(document, "jwks_uri"),
                document.hasNonNull("userinfo_endpoint")
                        ? address(document, "userinfo_endpoint")
                        : null,
                wantsSecretInBody(document.path("token_endpoint_auth_methods_supported")));
    }

    private static URI address(JsonNode document, String field) throws IOException {
        String address = document.path(field).asText();
        if (!ProviderUrls.isSafe(address)) {
            throw new IOException(field + " is missing or does not begin with https://");
        }
        return URI.create(address);
    }

    /** Prefers the header, which is also the default if the provider lists no methods. */
    private static boolean wantsSecretInBody(JsonNode methods) {
        boolean header = methods.isMissingNode();
        boolean body = false;
        for (JsonNode method : methods) {
            header |= method.asText().equals("client_secret_basic");
            body |= method.asText().equals("client_secret_post");
        }
        return body && !header;
    }
}
