package com.rechain.dao.notification.mail.smtp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.notification.mail.queue.SendResult;
import com.rechain.dao.notification.support.SmtpServer;
import com.rechain.dao.test.fake.TestSettings;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Signing in with XOAUTH2, at doubles of a provider's two servers. */
class SmtpOAuthTest {
    private static final String ADA = "ada@example.org";
    private static final SendResult SENT = new SendResult.Sent();

    @AutoClose private final SmtpServer smtp = new SmtpServer();
    private Instant now = Instant.parse("2026-05-10T12:00:00Z");
    private final List<String> forms = new CopyOnWriteArrayList<>();
    private HttpServer provider;
    private volatile int status = 200;
    private volatile String body =
            """
            {"access_token": "access-#", "expires_in": 3599, "refresh_token": "refresh-#"}\
            """;

    @BeforeEach
    void aProviderThatNumbersItsTokens() throws IOException {
        provider = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        provider.createContext(
                "/token",
                exchange -> {
                    forms.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
                    exchange.sendResponseHeaders(status, 0);
                    exchange.getResponseBody()
                            .write(body.replace("#", "" + forms.size()).getBytes(UTF_8));
                    exchange.close();
                });
        provider.start();
        acceptOnly("access-1");
    }

    @AfterEach
    void stop() {
        provider.stop(0);
    }

    @Test
    void clientCredentialsGetOneTokenForSeveralConnections() {
        try (TestSender sender = sender()) {
            assertThat(sender.sendTo(ADA)).isEqualTo(SENT);
            acceptOnly("access-1");
            assertThat(sender.sendTo(ADA)).isEqualTo(SENT);
        }

        assertThat(smtp.commands("AUTH")).containsExactly(auth("access-1"), auth("access-1"));
        assertThat(forms)
                .containsExactly(
                        "grant_type=client_credentials&client_id=dao&client_secret=hush%26hush&scope=https%3A%2F%2Foutlook.office365.com%2F.default");
    }

    @Test
    void aTokenIsRenewedBeforeItExpiresWithTheNewestRefreshToken() {
        try (TestSender sender = sender("oauth.refresh-token", "refresh-0")) {
            sender.sendTo(ADA);
            now = now.plus(Duration.ofMinutes(55));
            acceptOnly("access-2");

            assertThat(sender.sendTo(ADA)).isEqualTo(SENT);
        }
        String form =
                "grant_type=refresh_token&client_id=dao&client_secret=hush%26hush&refresh_token=";
        assertThat(forms).containsExactly(form + "refresh-0", form + "refresh-1");
    }

    @Test
    void aRefusedTokenPausesMailWithTheServersReasonAndIsReplaced() {
        acceptOnly("access-2");

        try (TestSender sender = sender()) {
            assertThat(sender.sendTo(ADA)).isEqualTo(paused("535 5.7.8 Not accepted"));
            assertThat(sender.sendTo(ADA)).isEqualTo(SENT);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    400 | {"error": "invalid_grant", "error_description": "refresh-0 has expired"} | set a new DAO_SMTP_OAUTH_REFRESH_TOKEN. HTTP 400 invalid_grant … has expired
                    401 | {"error": "invalid_client", "error_description": "hush&hush hush%26hush"} | check DAO_SMTP_OAUTH_CLIENT_ID and DAO_SMTP_OAUTH_CLIENT_SECRET. HTTP 401 invalid_client … …
                    200 | access_token=access-1  | check DAO_SMTP_OAUTH_TOKEN_URL. HTTP 200
                    200 | {"access_token": null} | check DAO_SMTP_OAUTH_TOKEN_URL. HTTP 200
                    503 | <html>                 | the provider is unavailable. HTTP 503
                    """)
    void withoutATokenMailIsPausedWithARemedyAndNoSecret(int code, String answer, String why) {
        status = code;
        body = answer;

        try (TestSender sender = sender("oauth.refresh-token", "refresh-0")) {
            assertThat(sender.sendTo(ADA)).isEqualTo(paused("No OAuth token; " + why));
        }
    }

    @Test
    void aTokenThatTheServerRepeatsIsNotKept() {
        smtp.follow(command ->
                command.startsWith("EHLO")
                        ? "250-mail.example\r\n250 AUTH XOAUTH2"
                        : command.startsWith("AUTH") ? "501 access-1 " + command : null);

        try (TestSender sender = sender()) {
            assertThat(sender.sendTo(ADA)).isEqualTo(paused("501 … AUTH XOAUTH2 …"));
        }
    }

    @Test
    void optionalTlsIsRequiredForAToken() {
        try (TestSender sender = sender("server.tls", "OPTIONAL")) {
            assertThat(sender.sendTo(ADA).toString()).startsWith("Paused").contains("STARTTLS");
        }
        assertThat(smtp.commands("AUTH")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "'', dao, hush, TOKEN_URL",
        "http://login.example/token, dao, hush, TOKEN_URL",
        "https://login.example/<tenant>/token, dao, hush, TOKEN_URL",
        "https://login.example/token, '', hush, CLIENT_ID",
        "https://login.example/token, dao, '', CLIENT_SECRET"
    })
    void aWrongSettingIsNamedAtTheStart(String url, String id, String secret, String named) {
        Map<String, String> settings =
                Map.of(
                        "dao.smtp.oauth.token-url",
                        url,
                        "dao.smtp.oauth.client-id",
                        id,
                        "dao.smtp.oauth.client-secret",
                        secret);

        assertThat(new SmtpOAuthCheck(TestSettings.of(SmtpOAuthConfig.class, settings)).findings())
                .singleElement()
                .asString()
                .contains("STOP", "DAO_SMTP_OAUTH_" + named);
    }

    /** Ends the open sessions. Other tokens are refused in two steps, as Gmail does it. */
    private void acceptOnly(String token) {
        smtp.stop();
        smtp.listen();
        smtp.follow(command ->
                switch (command.split(" ", 2)[0]) {
                    case "EHLO" -> "250-mail.example\r\n250 AUTH LOGIN PLAIN XOAUTH2";
                    case "AUTH" -> command.equals(auth(token)) ? "235 Welcome" : "334 e30=";
                    case "" -> "535 5.7.8 Not accepted";
                    default -> null;
                });
    }

    private static String auth(String token) {
        String proof = "user=votes@dao.example\1auth=Bearer " + token + "\1\1";
        return "AUTH XOAUTH2 " + Base64.getEncoder().encodeToString(proof.getBytes(UTF_8));
    }

    private static SendResult paused(String why) {
        return new SendResult.Paused(
                "Failed to connect or sign in to the SMTP server: " + why, false);
    }

    private TestSender sender(String... settings) {
        String url = "http://127.0.0.1:" + provider.getAddress().getPort() + "/token";
        Stream<String> usual =
                Stream.of(
                        "server.tls",
                        "DISABLED",
                        "oauth.token-url",
                        url,
                        "oauth.client-id",
                        "dao",
                        "oauth.client-secret",
                        "hush&hush\n");
        InstantSource time = () -> now;
        return new TestSender(
                time.withZone(ZoneOffset.UTC),
                smtp.port(),
                Stream.concat(usual, Stream.of(settings)).toArray(String[]::new));
    }
}
