package com.rechain.dao.user.identity.oidc.provider;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.user.identity.oidc.config.ProviderSettings;
import com.rechain.dao.user.identity.oidc.provider.ProviderHttp.Reply;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Exchanges an authorization code for ID and access tokens at the OpenID Connect provider. */
@ApplicationScoped
class TokenEndpoint {
    private static final int BAD_REQUEST = 400;
    private static final int UNAUTHORIZED = 401;

    private final ProviderHttp http;

    TokenEndpoint(ProviderHttp http) {
        this.http = http;
    }

    /**
     * The provider's response with the tokens; empty if it does not accept the code.
     *
     * @param redirectUri the redirect URI of the authorization request
     * @throws IOException if the provider does not answer, or does not know this platform
     */
    Optional<JsonNode> requestTokens(
            ProviderSettings provider,
            ProviderMetadata metadata,
            String redirectUri,
            String code,
            SignInAttempt attempt,
            TimeBudget budget)
            throws IOException {
        Map<String, String> form = new LinkedHashMap<>();
        form.put("grant_type", "authorization_code");
        form.put("code", code);
        form.put("redirect_uri", redirectUri);
        form.put("code_verifier", attempt.verifier());
        HttpRequest.Builder request =
                HttpRequest.newBuilder(metadata.token())
                        .header("Content-Type", "application/x-www-form-urlencoded");
        authenticate(provider, metadata, request, form);
        Reply reply =
                http.send(request.POST(BodyPublishers.ofString(FormEncoding.of(form))), budget);
        if (reply.status() == BAD_REQUEST || reply.status() == UNAUTHORIZED) {
            throwUnlessInvalidGrant(reply.json().path("error").asText());
            return Optional.empty();
        }
        return Optional.of(reply.orFail().json());
    }

    private static void authenticate(
            ProviderSettings provider,
            ProviderMetadata metadata,
            HttpRequest.Builder request,
            Map<String, String> form) {
        if (metadata.secretInBody()) {
            form.put("client_id", provider.clientId());
            form.put("client_secret", provider.clientSecret());
            return;
        }
        // Client id and secret are URL-encoded before joining (RFC 6749, section 2.3.1).
        String credentials =
                FormEncoding.encode(provider.clientId())
                        + ":"
                        + FormEncoding.encode(provider.clientSecret());
        byte[] bytes = credentials.getBytes(StandardCharsets.US_ASCII);
        request.header("Authorization", "Basic " + Base64.getEncoder().encodeToString(bytes));
    }

    /** Throws unless the error means a wrong code. Other errors indicate wrong settings. */
    private static void throwUnlessInvalidGrant(String error) throws IOException {
        if (!error.equals("invalid_grant")) {
            throw new IOException(
                    "it refuses this platform with the error "
                            + error
                            + "; check dao.oidc.client-id and dao.oidc.client-secret");
        }
    }
}
