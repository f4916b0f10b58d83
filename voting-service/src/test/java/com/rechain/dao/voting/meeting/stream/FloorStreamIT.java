package com.rechain.dao.voting.meeting.stream;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.test.event.EventStream;
import com.rechain.dao.test.fake.FakeProposalService;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.fake.MovableClock;
import com.rechain.dao.test.security.TestTokens;
import com.rechain.dao.voting.meeting.sheet.Tellers;
import com.rechain.dao.voting.support.Hall;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.VoterClient;
import com.rechain.dao.voting.support.Votes;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Phones follow the chair over one stream. */
@QuarkusTest
class FloorStreamIT {
    FakeUserService users;
    FakeProposalService proposals;

    @Inject Votes votes;
    @Inject MovableClock clock;
    @Inject MeetingFloorEvents events;

    @TestHTTPResource("/")
    URI service;

    private Hall hall;
    private VoterClient ada;

    @BeforeEach
    void aPrivateMeeting() {
        hall = new Hall(proposals, users.aSpace("PRIVATE"), "HALL");
        ada = hall.member(3);
    }

    @Test
    void aPhoneFollowsAnItemFromItsCallToTheMinutes() {
        UUID item = hall.motion();
        hall.checkIn(ada);
        try (EventStream phone = open(hall.byLink(ada))) {
            assertThat(phone.next().data().at("/attendance/people").asInt()).isEqualTo(1);
            hall.put(hall.chair, "/item", Map.of("subjectId", item)).statusCode(200);
            await(phone, "/itemId", item.toString());
            Proposal vote = hall.open(item);
            await(phone, "/vote/phase", "ACTIVE");
            ada.cast(vote, 1).then().statusCode(201);
            await(phone, "/vote/voted", "1");
            hall.count(vote, clock, votes);
            await(phone, "/vote/outcome", "SUCCEEDED");
            hall.post(hall.secretary, "/finish", Map.of()).statusCode(200);
            await(phone, "/state", "FINISHED");
            assertThat(phone.awaitEnd()).isEmpty();
        }
    }

    @Test
    void aPhoneThatWakesUpGetsTheWholeStateAndThePresentTime() {
        Proposal vote = hall.open(hall.motion());
        try (EventStream awake = open(hall.chair)) {
            awake.next();
            Instant later = Instant.now().plusSeconds(20);
            clock.stopAt(later);
            try (EventStream woken = open(ada)) {
                JsonNode first = woken.next().data();
                assertThat(first.at("/vote/proposalId").asText()).isEqualTo(vote.id().toString());
                assertThat(Instant.parse(first.path("serverTime").asText())).isEqualTo(later);
            }
        }
    }

    @Test
    void theStreamsOfAFormerMemberAnEndedSessionAndAnExpiredTokenEnd() {
        Instant expiry = Instant.now().plusSeconds(60);
        UUID ben = hall.space.aMember(1);
        String token = TestTokens.draft(ben, "ben").claim("exp", expiry.getEpochSecond()).signed();
        UUID session = UUID.randomUUID();
        try (EventStream former = open(ada);
                EventStream signedOut = open(VoterClient.of(hall.secretary.userId(), session));
                EventStream expired = open(new VoterClient(ben, token));
                EventStream chair = open(hall.chair)) {
            assertThat(List.of(former, signedOut, expired))
                    .extracting(EventStream::status)
                    .containsOnly(200);
            hall.space.remove(ada.userId());
            users.endSession(session);
            clock.stopAt(expiry);

            for (EventStream ended : List.of(former, signedOut, expired)) {
                Votes.await(() -> ended.nextOrEnd().isEmpty());
                assertThat(ended.awaitEnd()).isPresent();
            }
            hall.checkIn(hall.chair);
            await(chair, "/journal", "1");
        }
    }

    @Test
    void aCandidateWhoWithdrawsLeavesThePhones() {
        VoterClient admin = VoterClient.of(hall.space.aMember("ADMIN", 1));
        Proposal vote =
                hall.open(
                        Tellers.item(hall, SystemName.APPROVAL, "{\"method\":{\"seats\":\"1\"}}"));
        try (EventStream phone = open(ada)) {
            assertThat(phone.next().data().at("/vote/withdrawn")).hasToString("[]");

            admin.with()
                    .put("/api/v1/proposals/{id}/withdrawals/2", vote.id())
                    .then()
                    .statusCode(200);

            await(phone, "/vote/withdrawn/0", "2");
        }
    }

    @Test
    void aFeedWithoutAnnouncementsPolls() throws InterruptedException {
        UUID item = hall.motion();
        MeetingFloorFeed feed =
                new MeetingFloorFeed(
                        hall.meeting.id(),
                        events,
                        new MeetingUpdateThrottle(
                                Duration.ofDays(1), Duration.ofDays(1), System.nanoTime()));
        feed.newest();
        hall.open(item);

        feed.follow(true);
        assertThat(feed.newest().view().votes()).isEmpty();
        feed.follow(false);
        assertThat(feed.newest().view().votes()).hasSize(1);
    }

    private EventStream open(VoterClient viewer) {
        return EventStream.open(
                service.resolve(hall.path("/stream")), "Authorization", "Bearer " + viewer.token());
    }

    private static void await(EventStream stream, String pointer, String value) {
        stream.next(floor -> floor.at(pointer).asText().equals(value));
    }
}
