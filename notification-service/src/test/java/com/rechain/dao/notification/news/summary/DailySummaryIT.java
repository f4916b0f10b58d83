package com.rechain.dao.notification.news.summary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import com.rechain.dao.notification.support.Events;
import com.rechain.dao.notification.support.Inbox;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.test.fake.FakeUserService;
import io.quarkus.mailer.MockMailbox;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** News that waits for the daily summary of its reader. */
@QuarkusTest
class DailySummaryIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final ZoneId VIENNA = ZoneId.of("Europe/Vienna");

    FakeUserService users;
    @Inject Primary primary;
    @Inject MockMailbox mailbox;

    // Far from now, so that nothing is due during the test.
    private final int hour = (ZonedDateTime.now(VIENNA).getHour() + 12) % 24;
    private final int other = (hour + 3) % 24;
    private final Inbox ada = new Inbox(UUID.randomUUID());
    private final UUID owner = UUID.randomUUID();
    private final UUID space = UUID.randomUUID();
    private String address;
    private final Events events = new Events();

    @BeforeEach
    void aPersonInVienna() {
        address = users.people().addContact(ada.userId(), "en", "Ada");
        events.spaces().spaceCreated(space, owner, "Harbour");
    }

    @Test
    void itComesAtTheHourAndInTheTimeZoneOfThePerson() {
        prefers(hour);
        events.spaces().invited(space, ada.userId(), owner, "Come aboard");

        ZonedDateTime due = awaitPlan(hour).atZone(VIENNA);
        assertThat(due.getMinute()).isZero();

        prefers(other);
        awaitPlan(other);
    }

    @Test
    void everythingThatWaitsIsToldTogetherAndOnce() {
        prefers(hour);
        events.spaces().invited(space, ada.userId(), owner, "First");
        events.spaces().invited(space, ada.userId(), owner, "Second");
        // This one is told at once, and its event comes after the others.
        events.spaces().delegated(space, owner, List.of(ada.userId()));
        ada.awaitOne("DELEGATION");
        awaitPlan(hour);
        assertThat(ada.of("INVITED")).isEmpty();

        Sql.of("UPDATE summary SET due_at = ? WHERE account_id = ?")
                .with(Instant.EPOCH.plusSeconds(1), ada.userId())
                .update(primary);

        ada.await("INVITED", 2);
        await().atMost(LIMIT).until(() -> mailsWith("Second") == 1);
        assertThat(mailsWith("First")).isEqualTo(1);
        assertThat(mailbox.getMailsSentTo(address))
                .filteredOn(mail -> mail.getText().contains("First"))
                .allMatch(mail -> mail.getText().contains("Second"));
        assertThat(plan()).isEmpty();
    }

    @Test
    void theHourIsOneOfTheDay() {
        ada.request().get(Inbox.PATH + "/preferences").then().body("summaryHour", equalTo(7));
        ada.request()
                .header("If-Match", "*")
                .body(Map.of("items", List.of(), "summaryHour", 24))
                .put(Inbox.PATH + "/preferences")
                .then()
                .statusCode(400);
    }

    private void prefers(int summaryHour) {
        ada.request()
                .header("If-Match", "*")
                .body(
                        Map.of(
                                "items",
                                List.of(Map.of("kind", "INVITED", "app", "DAILY", "mail", "DAILY")),
                                "summaryHour",
                                summaryHour))
                .put(Inbox.PATH + "/preferences")
                .then()
                .statusCode(200)
                .body("summaryHour", equalTo(summaryHour));
    }

    private long mailsWith(String text) {
        return mailbox.getMailsSentTo(address).stream()
                .filter(mail -> mail.getText().contains(text))
                .count();
    }

    /** Waits until the summary is planned for that hour in Vienna. */
    private Instant awaitPlan(int expected) {
        await().atMost(LIMIT)
                .until(() ->
                        plan().filter(due -> due.atZone(VIENNA).getHour() == expected).isPresent());
        return plan().orElseThrow();
    }

    private Optional<Instant> plan() {
        return Sql.of("SELECT due_at FROM summary WHERE planned = TRUE AND account_id = ?")
                .with(ada.userId())
                .first(primary, row -> Columns.instant(row, 1));
    }
}
