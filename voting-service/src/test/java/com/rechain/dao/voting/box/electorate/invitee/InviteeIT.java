package com.rechain.dao.voting.box.electorate.invitee;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.equalTo;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.platform.http.internal.InternalOnly;
import com.rechain.dao.tally.log.MerkleTree;
import com.rechain.dao.tally.record.EligibleVoter;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.fake.MovableClock;
import com.rechain.dao.voting.support.Ledger;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.VoterClient;
import com.rechain.dao.voting.support.Votes;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.math.BigInteger;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** People with an open invitation count as eligible, and vote once they have accepted. */
@QuarkusTest
class InviteeIT {
    private static final String COUNTED = "{\"inviteesEligible\":true}";
    private static final String PENDING = "/api/v1/users/me/pending-votes";
    private static final String INELIGIBLE = "/api/v1/users/me/ineligible-votes";

    FakeUserService users;
    BackingServices backing;

    @Inject Votes votes;
    @Inject Ledger ledger;
    @Inject MovableClock clock;

    private FakeSpace space;
    private VoterClient owner;
    private UUID invitation;
    private final VoterClient ada = VoterClient.of(UUID.randomUUID());

    @BeforeEach
    void anOwnerHasInvitedOnePerson() {
        space = users.aSpace("PRIVATE");
        owner = VoterClient.of(space.aMember(1));
        invitation = space.invitations().invite(7);
    }

    @Test
    void anInviteeFindsTheVoteAndVotesRightAfterAccepting() {
        Proposal proposal = open(COUNTED);
        String root = owner.get("/electorate", proposal).path("merkleRoot");
        ada.get("/tally", proposal).then().statusCode(404);

        space.invitations().accept(invitation, ada.userId());

        ada.with()
                .get(PENDING)
                .then()
                .body("items.proposalId", contains(proposal.id().toString()))
                .body("items.weight", contains("7"));
        ada.with().get(INELIGIBLE).then().body("items", empty());
        ada.cast(proposal, 1).then().statusCode(201).body("weight", equalTo("7"));
        owner.get("/electorate", proposal)
                .then()
                .body("voters", equalTo(2))
                .body("totalWeight", equalTo("8"))
                .body("merkleRoot", equalTo(root));
    }

    @Test
    void theBallotOrItsPreviewCanBeTheFirstRequest() {
        VoterClient ben = VoterClient.of(UUID.randomUUID());
        UUID second = space.invitations().invite(2);
        Proposal proposal = open(COUNTED);

        space.invitations().accept(invitation, ada.userId());
        space.invitations().accept(second, ben.userId());

        ada.cast(proposal, 1, "first-ballot-of-ada")
                .then()
                .statusCode(201)
                .body("weight", equalTo("7"));
        ben.with()
                .body("{\"choice\":1}")
                .post("/api/v1/proposals/{id}/ballot/preview", proposal.id())
                .then()
                .body("outcome", equalTo("FIRST"));
    }

    @Test
    void theRootCoversTheInviteeUnderAnIdThatIsNotThatOfTheInvitation() {
        Proposal proposal = open(COUNTED);
        space.invitations().accept(invitation, ada.userId());

        Response entry = ada.get("/electorate/" + ada.userId(), proposal);

        UUID inviteeId = UUID.fromString(entry.path("inviteeId"));
        byte[] leaf =
                new EligibleVoter(inviteeId, BigInteger.valueOf(7), BigInteger.ZERO, null)
                        .leafHash();
        byte[] first =
                new EligibleVoter(owner.userId(), BigInteger.ONE, BigInteger.ZERO, null).leafHash();
        assertThat(inviteeId).isNotEqualTo(invitation);
        entry.then().body("leafHash", equalTo(HexFormat.of().formatHex(leaf)));
        ada.get("/electorate", proposal)
                .then()
                .body(
                        "merkleRoot",
                        equalTo(HexFormat.of().formatHex(MerkleTree.root(List.of(first, leaf)))));
    }

    @Test
    void withoutTheRuleALateMemberHasNoVoteAndIsToldWhy() {
        Proposal proposal = open("{}");

        space.invitations().accept(invitation, ada.userId());

        ada.cast(proposal, 1).then().statusCode(403);
        owner.get("/electorate", proposal).then().body("voters", equalTo(1));
        assertReason(ada, "JOINED_LATER");
    }

    @Test
    void membersWithoutWeightAreToldWhy() {
        VoterClient weightless = VoterClient.of(space.aMember(0));
        VoterClient delegate = VoterClient.of(space.aMember(0));
        space.delegate(owner.userId(), delegate.userId(), "SPACE", 10_000);
        Proposal proposal = open("{}");

        owner.cast(proposal, 1).then().statusCode(201);

        assertReason(delegate, "NO_WEIGHT_LEFT");
        assertReason(weightless, "NO_WEIGHT");
        owner.with().get(INELIGIBLE).then().body("items", empty());
        given().get(INELIGIBLE).then().statusCode(401);
    }

    @Test
    void noPersonGetsTwoVotes() {
        UUID second = space.invitations().invite(20);
        UUID forwarded = space.invitations().invite(300);
        Proposal proposal = open(COUNTED);
        space.invitations().accept(invitation, ada.userId());
        ada.cast(proposal, 1).then().statusCode(201);

        space.remove(ada.userId());
        space.invitations().accept(second, ada.userId());
        space.invitations().accept(forwarded, owner.userId());
        Stream.of(ada, owner).forEach(voter -> voter.with().get(PENDING).then().statusCode(200));
        ada.cast(proposal, 2).then().statusCode(200);
        owner.cast(proposal, 1).then().statusCode(201);

        assertThat(ledger.weights(proposal.id()))
                .isEqualTo(
                        Map.of(
                                ada.userId(),
                                BigInteger.valueOf(7),
                                owner.userId(),
                                BigInteger.ONE));
    }

    @Test
    void twoInvitationsOfOnePersonGiveOneVoteWhoeverAcceptsThem() {
        List<UUID> both = space.invitations().invite(3, 2);
        VoterClient ben = VoterClient.of(UUID.randomUUID());
        Proposal proposal = open(COUNTED);
        space.invitations().accept(both.getLast(), ada.userId());
        space.invitations().accept(both.getFirst(), ben.userId());

        List<CompletableFuture<Integer>> casts =
                Stream.of(ada, ben)
                        .map(voter ->
                                CompletableFuture.supplyAsync(
                                        () -> voter.cast(proposal, 1).statusCode()))
                        .toList();

        assertThat(casts.stream().map(CompletableFuture::join)).containsExactlyInAnyOrder(201, 403);
        owner.get("/electorate", proposal).then().body("voters", equalTo(3));
    }

    @Test
    void anInvitationFromAfterTheStartGivesNoVote() {
        Proposal proposal = open(COUNTED);

        space.invitations().accept(space.invitations().invite(5), ada.userId());

        ada.cast(proposal, 1).then().statusCode(403);
        ada.get("/electorate/" + ada.userId(), proposal).then().statusCode(404);
    }

    @Test
    void quorumAndEarlyEndWaitForInviteesAndTheCloseEndsTheirVote() {
        Proposal proposal =
                open(
                        """
                        {"inviteesEligible":true,"changeOfVote":"NONE","delegation":{"depth":"0"},"ending":{"early":true},
                         "quorum":{"base":"TURNOUT","comparison":"GT","numerator":"1","denominator":"2"}}\
                        """);
        owner.cast(proposal, 1).then().statusCode(201);
        assertThat(ledger.row(proposal.id()).endsAt()).isEqualTo(proposal.endsAt());

        clock.stopAt(proposal.endsAt().plusSeconds(60));
        votes.close(proposal);
        clock.run();
        space.invitations().accept(invitation, ada.userId());

        owner.get("/result", proposal)
                .then()
                .body("outcome", equalTo("NO_QUORUM"))
                .body("result.eligible.voters", equalTo("2"));
        ada.get("/electorate/" + ada.userId(), proposal).then().statusCode(404);
    }

    @Test
    void whoHasAcceptedBeforeTheEndCouldVoteAlsoWithoutHavingLooked() {
        UUID second = space.invitations().invite(2);
        UUID late = UUID.randomUUID();
        Proposal proposal = open(COUNTED);
        space.invitations().accept(invitation, ada.userId());
        space.invitations().accept(second, late, proposal.endsAt());

        clock.stopAt(proposal.endsAt().plusSeconds(60));
        votes.close(proposal);
        clock.run();

        owner.get("/electorate/voters", proposal)
                .then()
                .body(
                        "items.findAll { !it.invited }.userId",
                        containsInAnyOrder(owner.userId().toString(), ada.userId().toString()))
                .body("items.findAll { it.invited }.ownWeight", contains("2"));
        internal("/voters", proposal)
                .then()
                .body(
                        "voters",
                        containsInAnyOrder(owner.userId().toString(), ada.userId().toString()));
    }

    @Test
    void othersSeeWhoHasAcceptedWhileTheVoteIsOpen() {
        UUID second = space.invitations().invite(2);
        UUID ben = UUID.randomUUID();
        Proposal proposal = open(COUNTED);

        space.invitations().accept(invitation, ada.userId());
        owner.get("/electorate/" + ada.userId(), proposal).then().statusCode(200);
        space.invitations().accept(second, ben);
        owner.get("/electorate/voters", proposal)
                .then()
                .body(
                        "items.userId",
                        containsInAnyOrder(
                                owner.userId().toString(),
                                ada.userId().toString(),
                                ben.toString()));
    }

    @Test
    void inviteesAreMissingByAccountOrElseByInvitation() {
        UUID waiting = space.invitations().invite(1);
        Proposal proposal = open(COUNTED);

        space.invitations().accept(invitation, ada.userId());

        internal("/missing-voters", proposal)
                .then()
                .body(
                        "voters",
                        containsInAnyOrder(owner.userId().toString(), ada.userId().toString()))
                .body("invitees.invitationId", contains(waiting.toString()));
        internal("/voters", proposal)
                .then()
                .body("invitees.invitationId", contains(waiting.toString()));
    }

    @Test
    void inviteesAreAmongTheVotersAndOnlyAdminsGetTheirNames() {
        VoterClient admin = VoterClient.of(space.aMember("ADMIN", 1));
        VoterClient member = VoterClient.of(space.aMember(1));
        space.invitations().addContact(invitation, "Ines", UUID.randomUUID());
        space.invitations().invite(3, 2);
        Proposal proposal = open(COUNTED);

        Response listed = member.get("/electorate/voters", proposal);

        listed.then().body("items.findAll { it.invited }.ownWeight", containsInAnyOrder("7", "3"));
        assertThat(listed.asString()).doesNotContain("Ines", "@", invitation.toString());
        assertThat(admin.get("/electorate/voters", proposal).asString())
                .contains("Ines")
                .doesNotContain("@");
    }

    @Test
    void withoutUserServiceMembersVoteAndInviteesAreAskedToRetry() {
        space = users.aSpace();
        owner = VoterClient.of(space.aMember(1));
        invitation = space.invitations().invite(7);
        Proposal proposal = open(COUNTED);
        owner.get("/tally", proposal).then().statusCode(200);
        space.invitations().accept(invitation, ada.userId());
        votes.dispatch(
                "space.created.v1",
                space.id(),
                "{\"spaceId\":\"%s\",\"visibility\":\"PUBLIC\"}".formatted(space.id()));

        users.startOutage();
        try {
            owner.cast(proposal, 1).then().statusCode(201);
            ada.cast(proposal, 1).then().statusCode(503);
            ada.with().get(INELIGIBLE).then().statusCode(503);
        } finally {
            users.clearFaults();
        }

        Votes.await(() -> ada.cast(proposal, 1).statusCode() == 201);
    }

    private Proposal open(String rules) {
        return votes.open(Proposal.running(space.id()).ruledBy(rules));
    }

    private static void assertReason(VoterClient member, String reason) {
        long now = ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
        member.with()
                .header("Freshness-Token", "voting-service=" + now)
                .get(INELIGIBLE)
                .then()
                .statusCode(200)
                .body("items.reason", contains(reason));
    }

    private Response internal(String path, Proposal proposal) {
        return given().header(InternalOnly.SECRET_HEADER, backing.secrets().value("internal"))
                .get("/internal/v1/proposals/{id}" + path, proposal.id());
    }
}
