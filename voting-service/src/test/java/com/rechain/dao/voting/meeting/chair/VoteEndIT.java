package com.rechain.dao.voting.meeting.chair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.nullValue;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.test.contract.EventContract;
import com.rechain.dao.test.event.KafkaProbe;
import com.rechain.dao.test.fake.FakeProposalService;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.fake.MovableClock;
import com.rechain.dao.voting.box.WindowMoved;
import com.rechain.dao.voting.secret.decryption.SecretFixture;
import com.rechain.dao.voting.support.Hall;
import com.rechain.dao.voting.support.Ledger;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.VoterClient;
import com.rechain.dao.voting.support.Votes;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The chair moves the end of a vote, in a meeting and outside. */
@QuarkusTest
class VoteEndIT {
    private static final String CHAIRED = "{\"ending\":{\"chair\":true}}";

    BackingServices backing;
    FakeUserService users;
    FakeProposalService proposals;

    @Inject Votes votes;
    @Inject MovableClock clock;
    @Inject Primary primary;
    @Inject Ledger ledger;
    @Inject CountTimer timer;

    private FakeSpace space;
    private VoterClient admin;

    @BeforeEach
    void aSpace() {
        space = users.aSpace();
        admin = VoterClient.of(space.aMember("ADMIN", 1));
    }

    @Test
    void aCloseLeavesFiveSecondsCanBeUndoneAndNothingReopens() {
        Proposal vote = votes.open(Proposal.running(space.id()).ruledBy(CHAIRED));
        Instant now = stopTheClock();

        assertThat(Hall.endOf(Hall.move(admin, vote, "close", Map.of("seconds", 30))))
                .isEqualTo(now.plusSeconds(30));
        assertThat(Hall.endOf(Hall.move(admin, vote, "extension", Map.of())))
                .isEqualTo(now.plusSeconds(7_200));
        assertThat(Hall.endOf(Hall.move(admin, vote, "close", Map.of())))
                .isEqualTo(now.plusSeconds(5));
        assertThat(Hall.endOf(Hall.move(admin, vote, "close", Map.of("seconds", 30))))
                .isEqualTo(now.plusSeconds(5));
        admin.cast(vote, 1).then().statusCode(201);

        clock.stopAt(now.plusSeconds(5));
        Hall.move(admin, vote, "extension", Map.of()).body("code", equalTo("state-conflict"));
        admin.cast(vote, 2).then().statusCode(409);
        clock.run();
        assertThat(Hall.logged(primary, vote.id(), VoteRecord.Kind.END_MOVED))
                .hasSize(3)
                .extracting(move -> move.path("by").asText())
                .containsOnly(admin.userId().toString());
        EventContract.assertKept(
                WindowMoved.TYPE,
                new KafkaProbe(backing)
                        .await("voting-events", WindowMoved.TYPE, vote.id())
                        .value());
    }

    @Test
    void aSecretVoteGetsTwentySeconds() {
        Proposal vote = votes.open(SecretFixture.secret(space, SystemName.BASIC, CHAIRED));
        Instant now = stopTheClock();

        assertThat(Hall.endOf(Hall.move(admin, vote, "close", Map.of("seconds", 5))))
                .isEqualTo(now.plusSeconds(20));
    }

    @Test
    void onlyAdminsMoveTheEndAndOnlyAsTheRulesAllow() {
        Proposal vote = votes.open(Proposal.running(space.id()).ruledBy(CHAIRED));

        Hall.move(VoterClient.of(space.aMember("MODERATOR", 1)), vote, "close", Map.of())
                .statusCode(403);
        Hall.move(admin, votes.open(Proposal.running(space.id())), "close", Map.of())
                .body("code", equalTo("state-conflict"));
        Hall.move(admin, vote, "close", Map.of("paper", true))
                .body("errors[0].rule", equalTo("paper"));
        for (Instant end :
                List.of(vote.endsAt().minusSeconds(1), vote.endsAt().plus(Duration.ofDays(366)))) {
            Hall.move(admin, vote, "extension", Map.of("endsAt", end.toString()))
                    .body("errors[0].rule", equalTo("later"));
        }
    }

    @Test
    void theTimerCountsBeforeTheSchedulersGraceHasPassed() {
        Hall hall = new Hall(proposals, space, "HALL");
        Proposal vote = hall.open(hall.motion());
        stopTheClock();
        Hall.move(admin, vote, "close", Map.of()).statusCode(403);
        Instant end = Hall.endOf(Hall.move(hall.chair, vote, "close", Map.of("paper", true)));
        hall.get(admin, "").body("vote.paper", equalTo(true)).body("vote.closing", equalTo(true));
        Hall.move(hall.chair, vote, "close", Map.of()).statusCode(200);
        clock.stopAt(end.plusSeconds(1));

        timer.count(ledger.box(vote.id()), end.minusSeconds(1));
        hall.get(admin, "").body("vote.phase", equalTo("TALLYING"));
        timer.count(ledger.box(vote.id()), end);
        hall.get(admin, "")
                .body("vote.phase", equalTo("CLOSED"))
                .body("vote.paper", equalTo(false));
        assertThat(hall.meeting.json().at("/items/0/votes/0/outcome").isTextual()).isTrue();
    }

    @Test
    void postalVotesNeedNoPresenceAndEndTogetherAndNeverEarly() {
        Hall post = new Hall(proposals, space, "POSTAL");
        space.delegate(post.member(5).userId(), admin.userId(), "SPACE", 10_000);
        List<Proposal> all =
                Stream.generate(() -> post.vote(post.meeting.open(post.motion()).toString()))
                        .limit(2)
                        .toList();
        for (Proposal vote : all) {
            admin.get("/electorate", vote).then().statusCode(200);
            votes.awaitElectorate(vote.id());
        }
        admin.cast(all.getFirst(), 1).then().body("weight", equalTo("6"));
        admin.with()
                .get("/api/v1/users/me/vote-overview")
                .then()
                .body("voted", equalTo(List.of()))
                .body("pending.items", equalTo(List.of()));
        admin.with()
                .get("/api/v1/users/me/votes")
                .then()
                .body("items[0].meeting.form", equalTo("POSTAL"));

        Instant later = Instant.now().plus(Duration.ofDays(7)).truncatedTo(ChronoUnit.SECONDS);
        Hall.move(post.chair, all.getFirst(), "close", Map.of())
                .body("code", equalTo("meeting-state"));
        post.post(post.chair, "/extension", Map.of("endsAt", Instant.now().toString()))
                .body("errors[0].rule", equalTo("later"));
        post.post(post.chair, "/extension", Map.of("endsAt", later.toString()))
                .statusCode(200)
                .body("attendance", nullValue());
        assertThat(all).extracting(vote -> ledger.row(vote.id()).endsAt()).containsOnly(later);
    }

    private Instant stopTheClock() {
        Instant now = clock.instant().truncatedTo(ChronoUnit.MICROS);
        clock.stopAt(now);
        return now;
    }
}
