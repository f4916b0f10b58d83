package com.rechain.dao.user.identity.oidc.provider;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.user.identity.oidc.config.OidcConfig;
import com.rechain.dao.user.identity.oidc.config.ProviderSettings;
import com.rechain.dao.user.identity.oidc.provider.CodeExchangeOutcome.Proved;
import com.rechain.dao.user.identity.oidc.provider.CodeExchangeOutcome.Refused;
import com.rechain.dao.user.identity.oidc.provider.ProviderHttp.Reply;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.MalformedClaimException;
import org.jose4j.jwt.consumer.InvalidJwtException;
import org.jose4j.jwx.JsonWebStructure;
import org.jose4j.lang.JoseException;

/**
 * The client for the OpenID Connect provider, using the authorization code flow with PKCE. A call
 * can take several seconds, so make none in a transaction.
 */
@ApplicationScoped
public class IdentityProvider {
    /** The callback path that the provider redirects to. */
    public static final String RETURN_PATH = "/sign-in/callback";

    /** The maximum length of a code. Entra ID's codes have several thousand characters. */
    public static final int MAX_CODE_LENGTH = 16_384;

    /** The total timeout for all requests of one call. The gateway's timeout is ten seconds. */
    private static final Duration TIMEOUT = Duration.ofSeconds(8);

    private static final ObjectMapper JSON = new ObjectMapper();

    private final Optional<ProviderSettings> settings;
    private final ProviderDirectory directory;
    private final TokenEndpoint tokenEndpoint;
    private final ProviderHttp http;
    private final String redirectUri;
    private final Clock clock;

    IdentityProvider(
            OidcConfig config,
            ProviderDirectory directory,
            TokenEndpoint tokenEndpoint,
            ProviderHttp http,
            @ConfigProperty(name = "dao.public-url") String publicUrl,
            Clock clock) {
        settings = ProviderSettings.of(config);
        this.directory = directory;
        this.tokenEndpoint = tokenEndpoint;
        this.http = http;
        redirectUri = publicUrl.replaceAll("/+$", "") + RETURN_PATH;
        this.clock = clock;
    }

    /** The name of the provider; empty if none is configured. */
    public Optional<String> name() {
        return settings.map(ProviderSettings::name);
    }

    /**
     * Builds the provider's sign-in URL for this attempt.
     *
     * @throws IOException if the provider is unreachable or its response is invalid
     */
    public String signInUrl(SignInAttempt attempt) throws IOException {
        ProviderSettings provider = settings.orElseThrow();
        URI page = directory.metadata(provider.issuer(), TimeBudget.of(TIMEOUT)).authorization();
        Map<String, String> parameters = new LinkedHashMap<>();
        parameters.put("response_type", "code");
        parameters.put("client_id", provider.clientId());
        parameters.put("redirect_uri", redirectUri);
        parameters.put("scope", "openid profile email");
        parameters.put("state", attempt.state());
        parameters.put("nonce", attempt.nonce());
        parameters.put("code_challenge", attempt.challenge());
        parameters.put("code_challenge_method", "S256");
        return page + (page.getRawQuery() == null ? "?" : "&") + FormEncoding.of(parameters);
    }

    /**
     * Exchanges an authorization code for the user's verified claims.
     *
     * @throws IOException if the provider is unreachable or its response is invalid
     */
    public CodeExchangeOutcome exchange(String code, SignInAttempt attempt) throws IOException {
        ProviderSettings provider = settings.orElseThrow();
        TimeBudget budget = TimeBudget.of(TIMEOUT);
        ProviderMetadata metadata = directory.metadata(provider.issuer(), budget);
        Optional<JsonNode> tokens =
                tokenEndpoint.requestTokens(provider, metadata, redirectUri, code, attempt, budget);
        if (tokens.isEmpty()) {
            return new Refused("the provider does not accept the code");
        }
        try {
            JwtClaims claims = verifyIdToken(provider, tokens.get(), attempt, budget);
            Map<String, Object> mergedClaims = userInfo(metadata, tokens.get(), claims, budget);
            mergedClaims.putAll(claims.getClaimsMap());
            return new Proved(
                    ProviderClaims.of(provider.issuer(), claims.getSubject(), mergedClaims));
        } catch (InvalidJwtException e) {
            return new Refused("the ID token is not valid: " + e.getErrorDetails());
        } catch (JoseException | MalformedClaimException _) {
            return new Refused("the ID token cannot be read");
        }
    }

    private JwtClaims verifyIdToken(
            ProviderSettings provider, JsonNode tokens, SignInAttempt attempt, TimeBudget budget)
            throws IOException, JoseException, InvalidJwtException {
        String idToken = tokens.path("id_token").asText();
        String keyId = JsonWebStructure.fromCompactSerialization(idToken).getKeyIdHeaderValue();
        return new IdTokenCheck(
                        provider, directory.keys(provider.issuer(), keyId, budget), attempt.nonce())
                .verify(idToken, clock.instant());
    }

    /** Fetches UserInfo claims if the ID token has no email, as with some providers. */
    private Map<String, Object> userInfo(
            ProviderMetadata metadata, JsonNode tokens, JwtClaims claims, TimeBudget budget)
            throws IOException, MalformedClaimException {
        URI address = metadata.userInfo();
        String token = tokens.path("access_token").asText();
        if (address == null || token.isEmpty() || claims.hasClaim("email")) {
            return new HashMap<>();
        }
        Reply reply =
                http.send(
                        HttpRequest.newBuilder(address).header("Authorization", "Bearer " + token),
                        budget);
        Map<String, Object> userInfoClaims =
                reply.status() == 200
                        ? JSON.readValue(reply.body(), new TypeReference<>() {})
                        : Map.of();
        // Claims about another person must not be mixed in (section 5.3.2).
        return claims.getSubject().equals(userInfoClaims.get("sub"))
                ? new HashMap<>(userInfoClaims)
                : new HashMap<>();
    }
}
