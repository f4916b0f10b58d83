package com.rechain.dao.notification.mail.smtp;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.notification.mail.MailConfig;
import com.rechain.dao.platform.request.HttpCalls;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Fetches OAuth access tokens for the SMTP server, and caches each until it nearly expires. */
@Singleton
class SmtpOAuthTokens {
    private static final String MICROSOFT_SCOPE = "https://outlook.office365.com/.default";
    private static final int MAX_RESPONSE_BYTES = 64 * 1024;
    private static final long DEFAULT_LIFETIME_SECONDS = 300;
    private static final long MAX_LIFETIME_SECONDS = Duration.ofDays(1).toSeconds();

    /** The argument of AUTH XOAUTH2, which begins with "user=" in Base64. */
    private static final Pattern ENCODED_TOKEN = Pattern.compile("dXNlcj[\\w+/=]+");

    private final SmtpOAuthConfig config;
    private final Duration timeout;
    private final ObjectMapper json;
    private final Clock clock;
    private String refreshToken;
    private String token = "";
    private Instant renewAt = Instant.MIN;

    SmtpOAuthTokens(SmtpOAuthConfig config, MailConfig mail, ObjectMapper json, Clock clock) {
        this.config = config;
        this.timeout = mail.timeout();
        this.json = json;
        this.clock = clock;
        this.refreshToken = config.refreshToken().orElse("").strip();
    }

    boolean isEnabled() {
        return SmtpOAuthCheck.isWanted(config);
    }

    synchronized boolean hasValidToken() {
        return clock.instant().isBefore(renewAt);
    }

    /**
     * Returns the cached token, or fetches a new one.
     *
     * @throws IOException with the provider's message; filter it with {@link #withoutSecrets}
     */
    synchronized String current() throws IOException {
        if (!hasValidToken()) {
            Instant requestedAt = clock.instant();
            JsonNode granted = parseTokenResponse(requestToken());
            long seconds = granted.path("expires_in").asLong(DEFAULT_LIFETIME_SECONDS);
            renewAt =
                    requestedAt.plusSeconds(Math.clamp(seconds, 0, MAX_LIFETIME_SECONDS) * 9 / 10);
            token = granted.path("access_token").asText();
            String next = granted.path("refresh_token").asText("");
            if (!refreshToken.isEmpty() && !next.isEmpty()) {
                refreshToken = next;
            }
        }
        return token;
    }

    synchronized void invalidate() {
        renewAt = Instant.MIN;
    }

    /** Redacts secrets from a reply: servers may echo them, and replies are logged and stored. */
    synchronized String withoutSecrets(String reply) {
        String text = ENCODED_TOKEN.matcher(reply).replaceAll("…");
        for (String secret : List.of(token, refreshToken, clientSecret())) {
            if (!secret.isEmpty()) {
                text = text.replace(secret, "…").replace(URLEncoder.encode(secret, UTF_8), "…");
            }
        }
        return text;
    }

    private HttpResponse<String> requestToken() throws IOException {
        HttpRequest request = request();
        // A token is needed only about once an hour, so the HTTP client is not kept.
        HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        try {
            return HttpCalls.send(
                    http,
                    request,
                    BodyHandlers.limiting(BodyHandlers.ofString(), MAX_RESPONSE_BYTES),
                    timeout);
        } catch (IOException e) {
            throw new IOException("No OAuth token from " + request.uri().getHost(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("No OAuth token", e);
        } finally {
            http.shutdownNow();
        }
    }

    private HttpRequest request() throws IOException {
        Optional<String> mistake = SmtpOAuthCheck.configError(config);
        if (mistake.isPresent()) {
            throw new IOException("No OAuth token: " + mistake.get());
        }
        boolean refreshes = !refreshToken.isEmpty();
        String form =
                "grant_type="
                        + (refreshes ? "refresh_token" : "client_credentials")
                        + field("client_id", config.clientId().orElseThrow())
                        + field("client_secret", clientSecret())
                        + field("refresh_token", refreshToken)
                        + field("scope", config.scope().orElse(refreshes ? "" : MICROSOFT_SCOPE));
        return HttpRequest.newBuilder(URI.create(config.tokenUrl().orElseThrow()))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .header("Accept", "application/json")
                .POST(BodyPublishers.ofString(form))
                .build();
    }

    private JsonNode parseTokenResponse(HttpResponse<String> response) throws IOException {
        JsonNode body = parse(response.body());
        if (response.statusCode() == 200 && !body.path("access_token").asText("").isEmpty()) {
            return body;
        }
        String error = body.path("error").asText("");
        throw new IOException(
                "No OAuth token; %s. HTTP %d %s %s"
                        .formatted(
                                remedy(response.statusCode(), error),
                                response.statusCode(),
                                error,
                                body.path("error_description").asText("")));
    }

    /** A hint for the operator about an OAuth error code (RFC 6749, 5.2). */
    private static String remedy(int status, String error) {
        return switch (error) {
            case "invalid_client", "unauthorized_client" ->
                    "check DAO_SMTP_OAUTH_CLIENT_ID and DAO_SMTP_OAUTH_CLIENT_SECRET";
            case "invalid_grant", "unsupported_grant_type" ->
                    "set a new DAO_SMTP_OAUTH_REFRESH_TOKEN";
            case "invalid_scope" -> "check DAO_SMTP_OAUTH_SCOPE";
            default ->
                    status >= 500 || status == 429
                            ? "the provider is unavailable"
                            : "check DAO_SMTP_OAUTH_TOKEN_URL";
        };
    }

    private JsonNode parse(String body) {
        try {
            return json.readTree(body);
        } catch (JsonProcessingException _) {
            // Ignore the exception: its message quotes the body, which may contain a token.
            return json.missingNode();
        }
    }

    /** Strips the secret, because one that was read from a file often ends with a line break. */
    private String clientSecret() {
        return config.clientSecret().orElse("").strip();
    }

    private static String field(String name, String value) {
        return value.isEmpty() ? "" : "&" + name + "=" + URLEncoder.encode(value, UTF_8);
    }
}
