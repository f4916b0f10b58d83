package com.rechain.dao.user.spaces.members.invitation.validity;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.platform.storage.sql.SqlFunction;
import com.rechain.dao.user.identity.account.AccountService;
import com.rechain.dao.user.identity.account.EmailOwnership;
import com.rechain.dao.user.identity.token.AccessTokens;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import com.rechain.dao.user.spaces.members.invitation.sending.BulkInvitations;
import com.rechain.dao.user.support.Person;
import io.restassured.RestAssured;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.sql.ResultSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Makes accounts and requests cheaply, so that hundreds of spaces take only seconds. */
@Singleton
class Stage {
    private static final String ACCOUNT =
            """
            INSERT INTO account (id, handle, display_name, email, email_key, status, created_at, updated_at, version)
            VALUES (?, ?, 'P', ?, ?, 'ACTIVE', UTC_TIMESTAMP(), UTC_TIMESTAMP(), 0)\
            """;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Primary primary;
    private final AccessTokens tokens;
    private final String internalSecret;

    final AccountService accounts;
    final EmailOwnership addresses;
    final BulkInvitations lists;

    Stage(
            Primary primary,
            AccessTokens tokens,
            AccountService accounts,
            EmailOwnership addresses,
            BulkInvitations lists,
            @ConfigProperty(name = "dao.internal.secret") String internalSecret) {
        this.primary = primary;
        this.tokens = tokens;
        this.accounts = accounts;
        this.addresses = addresses;
        this.lists = lists;
        this.internalSecret = internalSecret;
    }

    /** An account whose address is not confirmed. */
    record Actor(UUID id, String handle, EmailAddress email, String token) {}

    Actor actor() {
        UUID id = Ids.next();
        String handle = Person.newHandle();
        EmailAddress email = address(handle);
        update(ACCOUNT, id, handle, email.text(), email.key());
        return new Actor(id, handle, email, tokens.issue(id, handle, Ids.next()));
    }

    static EmailAddress address(String name) {
        return EmailAddress.parse(name + "@example.org").orElseThrow();
    }

    /** The answer to a request of the API. It may be refused, but must not be malformed or fail. */
    JsonNode call(Actor actor, String method, String path, Map<String, ?> body) {
        return send(
                request("/api/v1" + path)
                        .header("Authorization", "Bearer " + actor.token())
                        .header("Content-Type", "application/json")
                        .method(
                                method,
                                HttpRequest.BodyPublishers.ofString(
                                        JSON.valueToTree(body).toString())));
    }

    JsonNode internal(String method, String path) {
        return send(
                request("/internal/v1" + path)
                        .header("Dao-Internal-Secret", internalSecret)
                        .method(method, HttpRequest.BodyPublishers.noBody()));
    }

    /** The token in the latest mail about an invitation. */
    String mailedToken(UUID invitation) {
        UUID link =
                list(
                                Sql.of(
                                                "SELECT id FROM mail_link WHERE subject_id = ? ORDER BY created_at")
                                        .with(invitation),
                                row -> Columns.id(row, 1))
                        .getLast();
        String path = internal("POST", "/links/" + link).path("path").asText();
        return path.substring(path.lastIndexOf('/') + 1);
    }

    void update(String sql, Object... values) {
        Sql.of(sql, values).update(primary);
    }

    <T> List<T> list(Sql select, SqlFunction<ResultSet, T> form) {
        return select.list(primary, form);
    }

    private static HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://localhost:" + RestAssured.port + path));
    }

    private JsonNode send(HttpRequest.Builder request) {
        try {
            HttpResponse<String> response =
                    http.send(request.build(), HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() >= 400
                    && !Set.of(403, 404, 409).contains(response.statusCode())) {
                throw new AssertionError(response + " " + response.body());
            }
            return JSON.readTree(response.body());
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
