package com.rechain.dao.voting.box.candidate;

import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.nullValue;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.test.contract.EventContract;
import com.rechain.dao.test.event.KafkaProbe;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.fake.MovableClock;
import com.rechain.dao.voting.counting.archive.ArchiveFixture;
import com.rechain.dao.voting.secret.decryption.SecretFixture;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.VoterClient;
import com.rechain.dao.voting.support.Votes;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.ValidatableResponse;
import jakarta.inject.Inject;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Elections with few candidates, and with candidates who withdraw. */
@QuarkusTest
class ElectionIT {
    private static final String ONE_SEAT = "{\"method\":{\"seats\":\"1\"}}";

    BackingServices backing;
    FakeUserService users;
    @Inject ArchiveFixture archives;
    @Inject SecretFixture secrets;
    @Inject Votes votes;
    @Inject MovableClock clock;

    private FakeSpace space;
    private VoterClient admin;
    private VoterClient member;

    @BeforeEach
    void twoMembers() {
        space = users.aSpace();
        admin = VoterClient.of(space.aMember("ADMIN", 5));
        member = VoterClient.of(space.aMember(3));
    }

    @ParameterizedTest
    @EnumSource(names = {"APPROVAL", "STV"})
    void theLeaderWithdrawsAndTheNextIsElected(SystemName system) {
        Proposal proposal = Proposal.running(space.id()).under(system, ONE_SEAT);
        archives.open(proposal);
        admin.put(proposal, "{\"choice\":[1]}").then().statusCode(201);

        withdraw(admin, proposal, 1).statusCode(200);
        withdraw(admin, proposal, 1).body("withdrawn", contains(1));
        String seen = member.put(proposal, "{\"choice\":[2]}").header("Freshness-Token");

        member.with()
                .header("Freshness-Token", seen)
                .get("/api/v1/proposals/{id}/tally", proposal.id())
                .then()
                .body("leading", equalTo(2));
        archives.close(proposal, member);
        member.get("/result", proposal)
                .then()
                .body("result.winners", contains(2))
                .body("result.eligible.withdrawn", contains(1))
                .body("emptySeats", nullValue());
        assertVerified(proposal);
    }

    @Test
    void aSecretElectionSaysWhySeatsStayEmpty() {
        Proposal proposal =
                SecretFixture.secret(space, SystemName.APPROVAL, "{\"method\":{\"seats\":\"4\"}}");
        archives.open(proposal);
        SecretFixture.cast(member, proposal, "[1,2]");

        withdraw(admin, proposal, 1).statusCode(200);
        secrets.end(proposal, member, "OPENED");

        member.get("/result", proposal)
                .then()
                .body("result.winners", contains(2))
                .body("emptySeats.reason", contains("TOO_FEW_VOTES", "WITHDRAWN", "NO_CANDIDATE"));
        assertVerified(proposal);
    }

    @Test
    void aSingleCandidateIsElectedInSecret() {
        Proposal three =
                SecretFixture.secret(
                        space, SystemName.APPROVAL, "{\"method\":{\"seats\":\"1\",\"none\":true}}");
        Proposal proposal =
                new Proposal(
                        three.id(),
                        space.id(),
                        three.rules(),
                        List.of("Ana"),
                        three.startsAt(),
                        three.endsAt());
        archives.open(proposal);

        SecretFixture.cast(member, proposal, "[1]");
        SecretFixture.cast(admin, proposal, "[]");
        secrets.end(proposal, member, "OPENED");

        member.get("/result", proposal)
                .then()
                .body("result.winners", contains(1))
                .body("result.election.blank", equalTo("5"));
        assertVerified(proposal);
    }

    @Test
    void aWithdrawalBeforeTheStartIsAnnounced() {
        Proposal running = Proposal.running(space.id()).under(SystemName.APPROVAL, ONE_SEAT);
        Proposal later = running.during(running.endsAt(), running.endsAt().plusSeconds(60));
        votes.publish(later);

        withdraw(admin, later, 3).statusCode(200);

        EventContract.assertKept(
                "candidate.withdrawn.v1",
                new KafkaProbe(backing)
                        .await("voting-events", "candidate.withdrawn.v1", later.id())
                        .value());
        votes.cancel(later);
        withdraw(admin, later, 2).statusCode(409).body("state", equalTo("CANCELED"));
    }

    @Test
    void onlyAdminsWithdrawOnlyCandidatesAndOnlyBeforeTheEnd() {
        Proposal proposal =
                votes.open(
                        Proposal.running(space.id())
                                .under(
                                        SystemName.APPROVAL,
                                        "{\"method\":{\"seats\":\"1\"},\"defaultOption\":{}}"));

        withdraw(member, proposal, 1).statusCode(403);
        List.of(0, 3, 4).forEach(choice -> withdraw(admin, proposal, choice).statusCode(404));
        withdraw(admin, votes.open(Proposal.running(space.id())), 1).statusCode(409);
        clock.stopAt(proposal.endsAt());
        withdraw(admin, proposal, 1).statusCode(409).body("code", equalTo("state-conflict"));
    }

    private static ValidatableResponse withdraw(VoterClient caller, Proposal proposal, int choice) {
        return caller.with()
                .put("/api/v1/proposals/{id}/withdrawals/{choice}", proposal.id(), choice)
                .then();
    }

    private static void assertVerified(Proposal proposal) {
        ArchiveFixture.assertVerified(
                ArchiveFixture.verify(null, ArchiveFixture.address(proposal)));
    }
}
