package com.rechain.dao.notification.support;

import static io.restassured.RestAssured.given;

import com.rechain.dao.notification.news.preference.NotificationKind;
import com.rechain.dao.test.security.TestTokens;
import io.restassured.http.ContentType;
import io.restassured.specification.RequestSpecification;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.awaitility.Awaitility;

/** The notifications of a person, read over HTTP. */
public record Inbox(UUID userId) {
    public static final String PATH = "/api/v1/notifications";

    private static final Duration LIMIT = Duration.ofSeconds(60);

    /** A JSON request by this person. */
    public RequestSpecification request() {
        return given().auth().oauth2(TestTokens.of(userId)).contentType(ContentType.JSON);
    }

    /** Chooses when these kinds are mailed, and the defaults for all others. */
    public void wantsMail(String timing, NotificationKind... kinds) {
        List<Map<String, String>> items =
                Arrays.stream(kinds)
                        .map(kind -> Map.of("kind", kind.name(), "app", "AT_ONCE", "mail", timing))
                        .toList();
        request()
                .header("If-Match", "*")
                .body(Map.of("items", items))
                .put(PATH + "/preferences")
                .then()
                .statusCode(200);
    }

    /** All notifications of a kind, the newest first. */
    public List<Map<String, Object>> of(String kind) {
        List<Map<String, Object>> items =
                request()
                        .get(PATH + "?limit=100")
                        .then()
                        .statusCode(200)
                        .extract()
                        .jsonPath()
                        .getList("items");
        return items.stream().filter(item -> item.get("kind").equals(kind)).toList();
    }

    /** Waits until there are {@code count} notifications of a kind, and returns them. */
    public List<Map<String, Object>> await(String kind, int count) {
        return Awaitility.await().atMost(LIMIT).until(() -> of(kind), all -> all.size() == count);
    }

    /** Waits for the only notification of a kind. */
    public Map<String, Object> awaitOne(String kind) {
        return await(kind, 1).getFirst();
    }
}
