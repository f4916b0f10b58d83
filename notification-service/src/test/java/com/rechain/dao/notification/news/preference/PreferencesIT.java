package com.rechain.dao.notification.news.preference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;

import com.rechain.dao.notification.support.Events;
import com.rechain.dao.notification.support.Inbox;
import com.rechain.dao.test.fake.FakeUserService;
import io.quarkus.mailer.MockMailbox;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.ValidatableResponse;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** How people choose what they are told, and that it is kept to. */
@QuarkusTest
class PreferencesIT {
    private static final String PATH = Inbox.PATH + "/preferences";

    FakeUserService users;
    @Inject MockMailbox mailbox;

    private final Events events = new Events();
    private final Inbox ada = new Inbox(UUID.randomUUID());
    private final UUID owner = UUID.randomUUID();

    @Test
    void everyKindHasADefault() {
        ada.request()
                .get(PATH)
                .then()
                .statusCode(200)
                .header("ETag", "\"0\"")
                .body("items", hasSize(NotificationKind.values().length))
                .body("items.find { it.kind == 'RESULT' }.mail", equalTo("AT_ONCE"));
    }

    @Test
    void aSpaceCanBeAnExceptionFromTheRule() {
        UUID quiet = UUID.randomUUID();
        UUID usual = UUID.randomUUID();
        events.spaces().spaceCreated(quiet, owner, "Quiet");
        events.spaces().spaceCreated(usual, owner, "Usual");
        put(
                        "\"0\"",
                        List.of(
                                preference("INVITED", null, "AT_ONCE", "NEVER"),
                                preference("INVITED", quiet, "NEVER", "NEVER")))
                .statusCode(200)
                .header("ETag", "\"1\"");

        events.spaces().invited(quiet, ada.userId(), owner, "First");
        events.spaces().invited(usual, ada.userId(), owner, "Second");

        assertThat(ada.awaitOne("INVITED")).containsEntry("reason", "Second");
    }

    @Test
    void aDailySummaryIsNotShownOrMailedAtOnce() {
        UUID space = UUID.randomUUID();
        String address = users.people().addContact(ada.userId(), "en", "Ada");
        events.spaces().spaceCreated(space, owner, "Harbour");
        put("*", List.of(preference("INVITED", null, "DAILY", "DAILY"))).statusCode(200);

        events.spaces().invited(space, ada.userId(), owner, "Later");
        events.spaces().delegated(space, owner, List.of(ada.userId()));

        // The second one is told at once, and comes after the first one.
        ada.awaitOne("DELEGATION");
        Awaitility.await().until(() -> !mailbox.getMailsSentTo(address).isEmpty());
        assertThat(ada.of("INVITED")).isEmpty();
        assertThat(mailbox.getMailsSentTo(address))
                .noneMatch(mail -> mail.getText().contains("Later"));
    }

    @Test
    void aChangeNeedsTheVersionThatWasRead() {
        List<Map<String, Object>> none = List.of();

        ada.request().body(Map.of("items", none)).put(PATH).then().statusCode(428);
        put("\"0\"", none).statusCode(200);
        put("\"0\"", none).statusCode(412);
        put("\"1\"", none).statusCode(200);
    }

    @Test
    void aKindCannotHaveTwoPreferences() {
        put(
                        "*",
                        List.of(
                                preference("REPLY", null, "NEVER", "NEVER"),
                                preference("REPLY", null, "DAILY", "NEVER")))
                .statusCode(400)
                .body("errors[0].field", equalTo("items[1]"));
        put("*", List.of(Map.of("kind", "REPLY"))).statusCode(400);
    }

    private ValidatableResponse put(String ifMatch, List<Map<String, Object>> items) {
        return ada.request()
                .header("If-Match", ifMatch)
                .body(Map.of("items", items))
                .put(PATH)
                .then();
    }

    private static Map<String, Object> preference(
            String kind, UUID spaceId, String app, String mail) {
        Map<String, Object> preference = new HashMap<>();
        preference.put("kind", kind);
        preference.put("spaceId", spaceId);
        preference.put("app", app);
        preference.put("mail", mail);
        return preference;
    }
}
