package com.rechain.dao.user.identity.personaldata;

import static io.restassured.RestAssured.given;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.notNullValue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.test.fake.FakeVotingService;
import com.rechain.dao.user.support.Mailbox;
import com.rechain.dao.user.support.Person;
import com.rechain.dao.user.support.signin.AuthenticatorApp;
import com.rechain.dao.user.support.signin.SoftAuthenticator;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;

/** People download all of their data, completely or not at all. */
@QuarkusTest
class ArchiveIT {
    private static final String DATA = "/api/v1/users/me/data";
    private static final ObjectMapper JSON = new ObjectMapper();

    FakeVotingService voting;
    @Inject Primary primary;

    @TestHTTPResource("/")
    URI address;

    @Test
    void theArchiveHasTheDataOfAllServicesAndATextInMyLanguage() throws IOException {
        Person ada = Person.create();
        ada.sends(Map.of("locale", "de")).header("If-Match", "*").patch("/api/v1/users/me");

        Response response = ada.asks().get(DATA);

        response.then()
                .statusCode(200)
                .contentType("application/zip")
                .header("Cache-Control", equalTo("private, no-store"))
                .header(
                        "Content-Disposition",
                        equalTo("attachment; filename=\"data-%s.zip\"".formatted(ada.handle())));
        Map<String, String> files = unzip(response);
        assertThat(files.keySet())
                .containsExactly(
                        "README.txt",
                        "account.json",
                        "proposals.json",
                        "votes.json",
                        "notifications.json",
                        "files.json");
        assertThat(files.get("README.txt")).startsWith("Die Daten von @" + ada.handle());
        String path = "internal/v1/people/" + ada.id() + "/data";
        for (String part : List.of("proposals", "votes", "notifications", "files")) {
            assertThat(JSON.readTree(files.get(part + ".json")))
                    .isEqualTo(JSON.valueToTree(Map.of("from", part, "path", path)));
        }
    }

    @Test
    void myAccountIsCompleteAndHasNoSecrets() throws IOException {
        Person owner = Person.create();
        Person ada = Person.create();
        Person ben = Person.create();
        UUID space = owner.founds("PUBLIC");
        owner.sends(Map.of("userId", ada.id(), "role", "AUTHOR", "message", "Come aboard"))
                .post("/api/v1/spaces/{id}/invitations", space)
                .then()
                .statusCode(201);
        Mailbox.markConfirmed(primary, ada.handle());
        owner.sends(Map.of("email", ada.email(), "name", "Ms Lovelace"))
                .post("/api/v1/spaces/{id}/invitations", space)
                .then()
                .statusCode(201);
        ada.joins(space).then().statusCode(201);
        ben.joins(space).then().statusCode(201);
        owner.puts(space, ada, Map.of("role", "AUTHOR", "weight", "250")).then().statusCode(200);
        ada.sends(
                        Map.of(
                                "scope",
                                Map.of("kind", "TOPIC", "topic", "treasury"),
                                "delegates",
                                List.of(Map.of("delegateId", ben.id(), "basisPoints", 5000))))
                .put("/api/v1/spaces/{id}/delegations", space)
                .then()
                .statusCode(200);
        String token = programToken(ada);

        String account = unzip(ada.asks().get(DATA)).get("account.json");

        JsonNode data = JSON.readTree(account);
        assertThat(data.at("/account/email").asText()).isEqualTo(ada.email());
        assertThat(data.at("/mailedLinks/0/address").asText()).isEqualTo(ada.email());
        assertThat(data.at("/sessions/0/networkAddress").asText()).isEqualTo(ada.address());
        assertThat(data.at("/programTokens/0/name").asText()).isEqualTo("Monthly report");
        assertThat(data.at("/memberships/0/spaceId").asText()).isEqualTo(space.toString());
        assertThat(data.at("/memberships/0/weights").findValuesAsText("weight"))
                .containsExactly("1", "250");
        assertThat(data.at("/invitations/0/message").asText()).isEqualTo("Come aboard");
        assertThat(data.at("/invitations/1/name").asText()).isEqualTo("Ms Lovelace");
        assertThat(data.at("/delegations/0/scope/topic").asText()).isEqualTo("treasury");
        assertThat(data.at("/delegations/0/delegates/0/delegateId").asText())
                .isEqualTo(ben.id().toString());
        assertThat(account).doesNotContain(token, ada.refreshToken(), "argon2", ben.email());
    }

    @Test
    void whatISignInWithIsThereWithoutItsSecrets() throws IOException {
        Person ada = Person.create();
        List<String> codes = AuthenticatorApp.of(ada).recoveryCodes();
        SoftAuthenticator.of(ada);
        Sql.of(
                        "INSERT INTO linked_identity (id, account_id, issuer, subject, label, original,"
                                + " created_at) VALUES (?, ?, 'https://login.example.org', ?, 'Ada', FALSE, ?)")
                .with(UUID.randomUUID(), ada.id(), ada.handle(), Instant.EPOCH)
                .update(primary);

        String account = unzip(ada.asks().get(DATA)).get("account.json");

        JsonNode data = JSON.readTree(account);
        assertThat(data.at("/identities/0/subject").asText()).isEqualTo(ada.handle());
        assertThat(data.at("/passkeys/0/name").asText()).isEqualTo("My phone");
        assertThat(data.at("/authenticatorAppSince").asText()).isNotEmpty();
        assertThat(data.at("/recoveryCodes")).hasSize(10);
        assertThat(account).doesNotContain("argon2").doesNotContain(codes);
    }

    @Test
    void whatTheAuditLogSaysAboutMeIsThere() throws IOException {
        Person owner = Person.create();
        Person ada = Person.create();
        UUID space = owner.founds("PUBLIC");
        ada.joins(space).then().statusCode(201);
        owner.puts(space, ada, Map.of("role", "ADMIN")).then().statusCode(200);

        JsonNode data = JSON.readTree(unzip(ada.asks().get(DATA)).get("account.json"));

        assertThat(data.at("/auditLog/0/kind").asText()).isEqualTo("ROLE_CHANGED");
        assertThat(data.at("/auditLog/0/details/after").asText()).isEqualTo("ADMIN");
        assertThat(data.at("/memberships/0/founded").asBoolean(true)).isFalse();
        assertThat(data.at("/operatorSince").isNull()).isTrue();
    }

    @Test
    void withoutOneServiceThereIsNoArchive() {
        Person ada = Person.create();
        voting.startOutage();

        ada.asks()
                .get(DATA)
                .then()
                .statusCode(503)
                .body("code", equalTo("unavailable"))
                .header("Retry-After", notNullValue());

        voting.clearFaults();
        ada.asks().get(DATA).then().statusCode(200);
    }

    @Test
    void staleConnectionsDoNotBreakTheDownload() throws IOException {
        Person ada = Person.create();
        voting.hangUp(4);

        assertThat(unzip(ada.asks().get(DATA))).hasSize(6);
    }

    @Test
    void aPartThatBreaksOffBreaksTheDownload() {
        Person ada = Person.create();
        voting.truncateResponses();
        HttpRequest request =
                HttpRequest.newBuilder(address.resolve(DATA))
                        .header("Authorization", "Bearer " + ada.accessToken())
                        .build();

        try (HttpClient client = HttpClient.newHttpClient()) {
            assertThatThrownBy(() -> client.send(request, BodyHandlers.ofByteArray()))
                    .isInstanceOf(IOException.class);
        }
    }

    @Test
    void itCannotBeDownloadedAgainAndAgain() {
        Person ada = Person.create();
        for (int i = 0; i < 5; i++) {
            ada.asks().get(DATA).then().statusCode(200);
        }

        ada.asks()
                .get(DATA)
                .then()
                .statusCode(429)
                .body("code", equalTo("too-many-requests"))
                .header("Retry-After", notNullValue());
        Person.create().asks().get(DATA).then().statusCode(200);
    }

    @Test
    void onlyTheSignedInPersonGetsIt() {
        Person ada = Person.create();
        String access =
                given().contentType(ContentType.JSON)
                        .body(Map.of("token", programToken(ada)))
                        .post("/api/v1/auth/token")
                        .path("accessToken");

        given().get(DATA).then().statusCode(401);
        given().header("Authorization", "Bearer " + access)
                .get(DATA)
                .then()
                .statusCode(403)
                .body("code", equalTo("forbidden"));
    }

    private static String programToken(Person person) {
        return person.sends(
                        Map.of(
                                "name",
                                "Monthly report",
                                "scope",
                                "MANAGE",
                                "expiresInDays",
                                90,
                                "currentPassword",
                                Person.PASSWORD))
                .post("/api/v1/users/me/tokens")
                .path("token");
    }

    private static Map<String, String> unzip(Response response) throws IOException {
        Map<String, String> files = new LinkedHashMap<>();
        try (ZipInputStream zip =
                new ZipInputStream(new ByteArrayInputStream(response.asByteArray()))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                files.put(entry.getName(), new String(zip.readAllBytes(), UTF_8));
            }
        }
        return files;
    }
}
