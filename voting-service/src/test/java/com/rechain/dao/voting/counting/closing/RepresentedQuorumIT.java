package com.rechain.dao.voting.counting.closing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.nullValue;

import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.fake.MovableClock;
import com.rechain.dao.voting.counting.archive.ArchiveFixture;
import com.rechain.dao.voting.support.Ledger;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.VoterClient;
import com.rechain.dao.voting.support.Votes;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A quorum of members that counts those whose weight a delegate has cast. */
@QuarkusTest
class RepresentedQuorumIT {
    private static final String THREE_QUARTERS =
            """
            {"quorum":{"base":"%s","comparison":"GE","numerator":"3","denominator":"4"},
             "delegation":{"depth":"2"},"ending":{"extensionSeconds":"60"}}\
            """;

    FakeUserService users;

    @Inject Votes votes;
    @Inject Ledger ledger;
    @Inject ArchiveFixture archives;
    @Inject MovableClock clock;

    private FakeSpace space;
    private VoterClient absent;
    private VoterClient proxy;
    private VoterClient third;
    private VoterClient fourth;

    @BeforeEach
    void oneOfFourHasAProxy() {
        space = users.aSpace();
        absent = VoterClient.of(space.aMember(725));
        proxy = VoterClient.of(space.aMember(1_000));
        third = VoterClient.of(space.aMember(5));
        fourth = VoterClient.of(space.aMember(1));
        space.delegate(absent.userId(), proxy.userId(), "SPACE", 5_000);
    }

    @Test
    void aMemberWithTwoProxiesCountsOnceInResultExplanationAndExport() {
        space.delegate(absent.userId(), third.userId(), "SPACE", 5_000);
        Proposal proposal = open("PRESENT_OR_REPRESENTED");
        proxy.cast(proposal, 1).then().statusCode(201);
        String seen = third.cast(proposal, 1).header("Freshness-Token");

        close(proposal);

        proxy.get("/result?explain=true", proposal)
                .then()
                .body("outcome", equalTo("SUCCEEDED"))
                .body("result.eligible.represented", equalTo("1"))
                .body("result.quorum.measured", equalTo("3"))
                .body("explanation[0]", containsString("Delegates represented 1 of those"));
        assertThat(
                        export(proposal, seen)
                                .lines()
                                .map(line -> line.substring(line.lastIndexOf(',') + 1)))
                .containsExactly("represented", "1", "0");
    }

    @Test
    void aQuorumOfTurnoutCountsAsBefore() {
        Proposal proposal = open("TURNOUT");
        proxy.cast(proposal, 1).then().statusCode(201);
        String seen = third.cast(proposal, 1).header("Freshness-Token");

        close(proposal);

        proxy.get("/result", proposal)
                .then()
                .body("outcome", equalTo("NO_QUORUM"))
                .body("result.eligible.represented", nullValue());
        assertThat(export(proposal, seen)).doesNotContain("represented");
    }

    @Test
    void theRunningTallyCountsAMemberOnceWhoeverVotesForThem() {
        space.delegate(proxy.userId(), third.userId(), "SPACE", 10_000);
        Proposal proposal = open("PRESENT_OR_REPRESENTED");

        assertThat(presentAfter(fourth, proposal)).isEqualTo("1");
        assertThat(presentAfter(third, proposal)).isEqualTo("4");
        assertThat(presentAfter(proxy, proposal)).isEqualTo("4");
        assertThat(presentAfter(absent, proposal)).isEqualTo("4");
    }

    @Test
    void aLateProxyWhoBringsTheQuorumMovesTheEnd() {
        Proposal proposal = open("PRESENT_OR_REPRESENTED");
        third.cast(proposal, 1).then().statusCode(201);
        Instant late = proposal.endsAt().minusSeconds(2);
        clock.stopAt(late);

        proxy.cast(proposal, 1).then().statusCode(201);

        assertThat(ledger.row(proposal.id()).endsAt()).isEqualTo(late.plusSeconds(60));
    }

    @Test
    void aLateBallotOfARepresentedMemberDoesNotBringTheQuorum() {
        Proposal proposal = open("PRESENT_OR_REPRESENTED");
        proxy.cast(proposal, 1).then().statusCode(201);
        clock.stopAt(proposal.endsAt().minusSeconds(2));

        absent.cast(proposal, 1).then().statusCode(201);

        assertThat(ledger.row(proposal.id()).endsAt()).isEqualTo(proposal.endsAt());
    }

    @Test
    void aProxyWithoutAVoteIsNotOneMoreMember() {
        VoterClient secretary = VoterClient.of(space.aMember(0));
        space.delegate(fourth.userId(), secretary.userId(), "SPACE", 10_000);
        Proposal proposal =
                Proposal.running(space.id())
                        .ruledBy(THREE_QUARTERS.formatted("PRESENT_OR_REPRESENTED"));
        archives.open(proposal);
        assertThat(presentAfter(third, proposal)).isEqualTo("1");
        clock.stopAt(proposal.endsAt().minusSeconds(2));

        secretary.cast(proposal, 1).then().statusCode(201);

        assertThat(ledger.row(proposal.id()).endsAt()).isEqualTo(proposal.endsAt());
        archives.close(proposal, third);
        third.get("/result", proposal)
                .then()
                .body("outcome", equalTo("NO_QUORUM"))
                .body("result.eligible.voters", equalTo("4"))
                .body("result.eligible.proxyBallots", equalTo("1"))
                .body("result.quorum.measured", equalTo("2"));
        ArchiveFixture.assertVerified(
                ArchiveFixture.verify(null, ArchiveFixture.address(proposal)));
    }

    @Test
    void aProxyWhoseMemberVotesInPersonTakesNothingAway() {
        VoterClient secretary = VoterClient.of(space.aMember(0));
        space.delegate(fourth.userId(), secretary.userId(), "SPACE", 10_000);
        Proposal proposal = open("TURNOUT");

        assertThat(presentAfter(secretary, proposal)).isEqualTo("0");
        assertThat(presentAfter(fourth, proposal)).isEqualTo("1");
    }

    private Proposal open(String base) {
        return votes.open(Proposal.running(space.id()).ruledBy(THREE_QUARTERS.formatted(base)));
    }

    private void close(Proposal proposal) {
        clock.stopAt(proposal.endsAt().plusSeconds(60));
        votes.close(proposal);
        clock.run();
    }

    private String export(Proposal proposal, String seen) {
        return proxy.with()
                .header("Freshness-Token", seen)
                .get("/api/v1/proposals/{id}/ballots/export", proposal.id())
                .asString();
    }

    private static String presentAfter(VoterClient voter, Proposal proposal) {
        String seen = voter.cast(proposal, 1).header("Freshness-Token");
        return voter.with()
                .header("Freshness-Token", seen)
                .get("/api/v1/proposals/{id}/tally", proposal.id())
                .path("quorum.measured");
    }
}
