package com.rechain.dao.notification.upkeep.personaldata;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.notification.support.Events;
import com.rechain.dao.notification.support.Inbox;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.stored.StoredTexts;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.path.json.JsonPath;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** People get their notifications and settings. A closed account leaves none of them. */
@QuarkusTest
class PersonalDataIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String PREFERENCES = "/api/v1/notifications/preferences";

    BackingServices backing;
    FakeUserService users;
    @Inject Primary primary;

    private final UUID ada = UUID.randomUUID();
    private final UUID owner = UUID.randomUUID();
    private final String name = "ada-" + ada.toString().substring(24);
    private final String address = name + "@example.org";
    private final Events events = new Events();
    private FakeSpace space;

    @BeforeEach
    void aSpace() {
        space = users.aSpace();
        events.spaces().spaceCreated(space.id(), owner, "Harbour");
    }

    @Test
    void myNotificationsMailsAndSettingsAreThere() {
        events.spaces().invited(space.id(), ada, owner, "Come aboard");
        new Inbox(ada).awaitOne("INVITED");
        UUID mail = mailTo(address);

        JsonPath data = data();

        assertThat(data.getList("notifications.reason")).containsExactly("Come aboard");
        assertThat(data.getList("preferences.kind")).contains("INVITED", "RESULT");
        assertThat(data.getInt("summaryHour")).isBetween(0, 23);
        assertThat(data.getList("mails.id")).contains(mail.toString());
        assertThat(data.getList("webhooks")).isEmpty();
    }

    @Test
    void webhooksShowTheirAddressOnlyToThoseWhoManageTheSpace() {
        events.spaces().joined(space.id(), ada);
        new Inbox(ada).awaitOne("JOINED");
        events.spaces().membership(space.id(), ada, "ADMIN", "ACTIVE");
        Sql.of(
                        "INSERT INTO webhook (id, space_id, url, events, active, version,"
                                + " created_by, created_at) VALUES (?, ?,"
                                + " 'https://example.org/secret', 'x', TRUE, 0, ?, ?)")
                .with(UUID.randomUUID(), space.id(), ada, Events.now())
                .update(primary);

        await().atMost(LIMIT)
                .untilAsserted(() ->
                        assertThat(data().getList("webhooks.url"))
                                .containsExactly("https://example.org/secret"));

        events.spaces().membership(space.id(), ada, "ADMIN", "LEFT");
        await().atMost(LIMIT)
                .untilAsserted(() ->
                        assertThat(data().getList("webhooks.url")).hasSize(1).containsOnlyNulls());
    }

    @Test
    void aClosedAccountLeavesNothingHereThatIdentifiesIt() {
        UUID guest = UUID.randomUUID();
        events.spaces().invited(space.id(), ada, owner, "Hello " + name);
        events.spaces().invited(space.id(), guest, ada, "It is me, " + name);
        new Inbox(ada).awaitOne("INVITED");
        new Inbox(guest).awaitOne("INVITED");
        mailTo(address);
        String version = new Inbox(ada).request().get(PREFERENCES).header("ETag");
        new Inbox(ada)
                .request()
                .header("If-Match", version)
                .body(
                        Map.of(
                                "items",
                                List.of(Map.of("kind", "RESULT", "app", "NEVER", "mail", "NEVER"))))
                .put(PREFERENCES)
                .then()
                .statusCode(200);
        assertThat(found())
                .anyMatch(place -> place.startsWith("mail.address"))
                .anyMatch(place -> place.startsWith("notification.reason"));

        events.accounts().accountClosed(ada);

        await().atMost(LIMIT).untilAsserted(() -> assertThat(found()).isEmpty());
        JsonPath data = data();
        assertThat(data.getList("notifications")).isEmpty();
        assertThat(data.getList("mails")).isEmpty();
        assertThat(data.getList("preferences.findAll { it.kind == 'RESULT' }.app", String.class))
                .doesNotContain("NEVER");
        assertThat(new Inbox(guest).awaitOne("INVITED")).containsEntry("reason", null);
    }

    /** A mail that waits until tomorrow, so that it is not sent meanwhile. */
    private UUID mailTo(String to) {
        UUID id = UUID.randomUUID();
        Sql.of(
                        "INSERT INTO mail (id, kind, account_id, address, details, urgent,"
                                + " state, tries, due_at, give_up_at, created_at) VALUES (?,"
                                + " 'ADDRESS_CHANGED', ?, ?, ?, TRUE, 'WAITING', 0, ?, ?, ?)")
                .with(id, ada, to, "{\"handle\":\"" + name + "\"}")
                .with(Events.inHours(24), Events.inHours(48), Events.now())
                .update(primary);
        return id;
    }

    private List<String> found() {
        return primary.call(connection -> StoredTexts.find(connection, name, address));
    }

    private JsonPath data() {
        return given().header("Dao-Internal-Secret", backing.secrets().value("internal"))
                .get("/internal/v1/people/{id}/data", ada)
                .then()
                .statusCode(200)
                .extract()
                .jsonPath();
    }
}
