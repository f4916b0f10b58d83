package com.rechain.dao.notification.routing.meeting;

import static org.awaitility.Awaitility.await;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.notification.facts.copy.Proposals;
import com.rechain.dao.notification.support.Events;
import com.rechain.dao.notification.support.Inbox;
import com.rechain.dao.notification.support.SentMails;
import com.rechain.dao.platform.domain.meeting.MeetingEvent;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.test.fake.FakeMeeting;
import com.rechain.dao.test.fake.FakeProposalService;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.fake.FakeVotingService;
import io.quarkus.mailer.Mail;
import io.quarkus.mailer.MockMailbox;
import io.restassured.RestAssured;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;

/** A meeting with a chair, and access to the mails about it. */
abstract class MeetingMailFixture {
    static final Duration LIMIT = Duration.ofSeconds(60);

    BackingServices backing;
    FakeUserService users;
    FakeProposalService agenda;
    FakeVotingService voting;
    @Inject MockMailbox mailbox;
    @Inject Primary primary;
    @Inject MeetingMailings mailings;
    @Inject Proposals proposals;

    final Events events = new Events();
    final Map<UUID, String> addresses = new HashMap<>();
    FakeSpace space;
    FakeMeeting meeting;
    UUID chair;

    @BeforeEach
    void aMeeting() {
        space = users.aSpace("PRIVATE");
        space.registerPages(2);
        chair = member("Cem", 1);
        meeting = agenda.meetings().notice(space.id(), "HALL", chair, chair);
    }

    UUID member(String name, long weight) {
        UUID id = space.aMember(weight);
        addresses.put(id, users.people().addContact(id, "en", name));
        return id;
    }

    UUID item(String title) {
        return meeting.item(
                title, List.of("For", "Against"), "{\"system\":\"basic\"}", "0".repeat(64));
    }

    Instant extendTo(Instant end) {
        meeting.json().withObjectProperty("details").put("endsAt", end.toString());
        meeting.markChanged();
        events.meetings().ofMeeting(MeetingEvent.EXTENDED, meeting);
        return end;
    }

    Optional<Instant> reminder() {
        Sql due =
                Sql.of(
                                "SELECT due_at FROM meeting_mailing WHERE meeting_id = ? AND kind = 'REMINDER'")
                        .with(meeting.id());
        return due.first(primary, row -> Columns.instant(row, 1));
    }

    Response auditedDelivery() {
        return RestAssured.given()
                .header("Auditor-Link", "secret")
                .get("/api/v1/auditor-link/meetings/{id}/notice-delivery", meeting.id());
    }

    Response delivery(UUID reader) {
        return new Inbox(reader)
                .request()
                .get("/api/v1/meetings/{id}/notice-delivery", meeting.id());
    }

    Mail mailTo(UUID person, String subject) {
        return new SentMails(mailbox).await(addresses.get(person), subject);
    }

    long count(UUID person, String subject) {
        return List.copyOf(mailbox.getMailsSentTo(addresses.get(person))).stream()
                .filter(mail -> mail.getSubject().contains(subject))
                .count();
    }

    void awaitEmptyQueue() {
        await().atMost(LIMIT)
                .until(() ->
                        !exists("meeting_mailing WHERE meeting_id = ?", meeting.id())
                                && !exists("mail WHERE details LIKE ?", "%" + meeting.id() + "%"));
    }

    boolean exists(String rows, Object value) {
        return Sql.of("SELECT 1 FROM " + rows, value).exists(primary);
    }
}
