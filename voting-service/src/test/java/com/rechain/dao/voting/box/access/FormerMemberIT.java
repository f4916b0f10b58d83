package com.rechain.dao.voting.box.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;

import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.test.contract.PrivateSpaceRule;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.voting.meeting.access.FloorAccessIT;
import com.rechain.dao.voting.secret.decryption.SecretFixture;
import com.rechain.dao.voting.support.Ledger;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.VoterClient;
import com.rechain.dao.voting.support.Votes;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** A former member of a private space cannot see its votes and cannot vote. */
@QuarkusTest
class FormerMemberIT {
    private static final String BALLOT = "{\"choice\":1}";
    private static final String YEAR =
            "{\"from\":\"2024-01-01T00:00:00Z\",\"until\":\"2025-01-01T00:00:00Z\"}";

    private final PrivateSpaceRule rule =
            PrivateSpaceRule.of("voting-service")
                    .hides(
                            "GET /api/v1/proposals/{id}/tally",
                            "GET /api/v1/proposals/{id}/result",
                            "GET /api/v1/proposals/{id}/result/export",
                            "GET /api/v1/proposals/{id}/ballots",
                            "GET /api/v1/proposals/{id}/ballots/export",
                            "GET /api/v1/proposals/{id}/ballots/export/checksum",
                            "GET /api/v1/proposals/{id}/ballots/export/archive",
                            "GET /api/v1/proposals/{id}/ballots/export/encrypted-archive",
                            "GET /api/v1/proposals/{id}/ballots/export/vote-file",
                            "GET /api/v1/proposals/{id}/ballot/credential",
                            "GET /api/v1/proposals/{id}/secret",
                            "GET /api/v1/proposals/{id}/secret/share",
                            "GET /api/v1/proposals/{id}/auditor-link",
                            "POST /api/v1/proposals/{id}/auditor-link",
                            "DELETE /api/v1/proposals/{id}/auditor-link",
                            "GET /api/v1/spaces/{spaceId}/auditor-links",
                            "DELETE /api/v1/spaces/{spaceId}/auditor-links/{linkId}",
                            "PUT /api/v1/proposals/{id}/withdrawals/{choice}",
                            "GET /api/v1/spaces/{spaceId}/trustees",
                            "GET /api/v1/voters/{voterId}/ballots?spaceId={spaceId}",
                            "DELETE /api/v1/spaces/{spaceId}/trustees/{groupId}",
                            "GET /api/v1/proposals/{id}/ballot",
                            "GET /api/v1/proposals/{id}/ballot/status",
                            "DELETE /api/v1/proposals/{id}/ballot",
                            "GET /api/v1/proposals/{id}/electorate",
                            "GET /api/v1/proposals/{id}/electorate/voters",
                            "GET /api/v1/proposals/{id}/electorate/{userId}",
                            "GET /api/v1/proposals/{id}/electorate/{userId}/received")
                    .hidesWith(YEAR, "POST /api/v1/spaces/{spaceId}/auditor-links")
                    .hidesWith(YEAR, "POST /api/v1/spaces/{spaceId}/auditor-links/preview")
                    .hidesStream("GET /api/v1/proposals/{id}/stream")
                    .hidesWith(BALLOT, "POST /api/v1/proposals/{id}/ballot/preview")
                    .hidesWith(BALLOT, "POST /api/v1/proposals/{id}/ballot/typed-data")
                    .hidesWith("{}", "POST /api/v1/proposals/{id}/close")
                    .hidesWith("{}", "POST /api/v1/proposals/{id}/extension")
                    .hidesWith(BALLOT, "PUT /api/v1/proposals/{id}/ballot")
                    .hidesWith(
                            "{\"decryption\":\"{}\"}",
                            "PUT /api/v1/proposals/{id}/secret/decryption")
                    .hidesWith(
                            "{\"threshold\":2,\"userIds\":[\"%s\",\"%s\"]}"
                                    .formatted(UUID.randomUUID(), UUID.randomUUID()),
                            "PUT /api/v1/spaces/{spaceId}/trustees")
                    .hidesWith(
                            "{\"round\":\"CERTIFICATE\",\"message\":\"{}\"}",
                            "PUT /api/v1/spaces/{spaceId}/trustees/{groupId}/message")
                    .hidesWith(
                            "{\"userId\":\"" + UUID.randomUUID() + "\"}",
                            "POST /api/v1/spaces/{spaceId}/trustees/{groupId}/reminders")
                    .hidesWith(
                            "{\"userId\":\"" + UUID.randomUUID() + "\"}",
                            "POST /api/v1/proposals/{id}/secret/reminders")
                    .doesNotConcern(
                            "GET /log/checkpoint",
                            "GET /log/keys",
                            "GET /log/proof/{id}/{hash}",
                            "GET /log/tile/{level}/{index}",
                            "GET /log/witnessed",
                            "GET /api/v1/users/me/ballots",
                            "GET /api/v1/users/me/ineligible-votes",
                            "GET /api/v1/users/me/pending-votes",
                            "GET /api/v1/users/me/vote-overview",
                            "GET /api/v1/users/me/votes",
                            // The link decides, not the caller; AuditorIT tries them.
                            "GET /api/v1/auditor-link",
                            "GET /api/v1/auditor-link/meetings/{id}/archive",
                            "GET /api/v1/auditor-link/meetings/{id}/minutes",
                            "GET /api/v1/auditor-link/votes/{id}/minutes",
                            "GET /api/v1/auditor-link/votes/{id}/names",
                            "GET /api/v1/auditor-link/weight-changes",
                            // Token spaces are always public.
                            "GET /api/v1/proposals/{id}/holders/{address}",
                            // Leaves such votes out; VoteSummaryIT tries it.
                            "GET /api/v1/vote-summaries");

    FakeUserService users;

    @Inject Votes votes;
    @Inject Ledger ledger;

    @Test
    void everyOperationSaysHowItTreatsPrivateSpaces() {
        FloorAccessIT.withFloor(rule).assertComplete();
    }

    @Test
    void aFormerMemberFindsNothing() {
        FakeSpace space = users.aSpace("PRIVATE");
        VoterClient member = VoterClient.of(space.aMember(5));
        VoterClient former = VoterClient.of(space.aMember(3));
        VoterClient admin = VoterClient.of(space.aMember("ADMIN", 1));
        String groupId =
                admin.with()
                        .body(
                                Map.of(
                                        "threshold",
                                        2,
                                        "userIds",
                                        List.of(admin.userId(), member.userId())))
                        .put("/api/v1/spaces/{id}/trustees", space.id())
                        .path("forming.id");
        // A secret vote has all routes.
        Proposal proposal = votes.open(SecretFixture.secret(space, SystemName.BASIC, "{}"));
        SecretFixture.cast(member, proposal, "1");
        String seen =
                SecretFixture.put(
                                former,
                                proposal,
                                SecretFixture.encrypt(former, proposal, List.of(1, 0, 0)))
                        .header("Freshness-Token");

        space.remove(former.userId());

        Votes.await(() -> former.get("/tally", proposal).statusCode() == 404);
        rule.assertKept(
                former::with,
                member::with,
                Map.of(
                        "id",
                        proposal.id(),
                        "userId",
                        member.userId(),
                        "voterId",
                        member.userId(),
                        "spaceId",
                        space.id(),
                        "groupId",
                        groupId,
                        "linkId",
                        proposal.id(),
                        "choice",
                        1));
        assertThat(ledger.revisions(proposal.id())).isEqualTo(2);
        former.with()
                .header("Freshness-Token", seen)
                .get("/api/v1/users/me/ballots")
                .then()
                .statusCode(200)
                .body("items.proposalId", contains(proposal.id().toString()));
    }

    @Test
    void aPrivateVoteGoesOnWithoutUserService() {
        FakeSpace space = users.aSpace("PRIVATE");
        VoterClient voter = VoterClient.of(space.aMember(5));
        VoterClient stranger = VoterClient.of(users.aSpace().aMember(5));
        Proposal proposal = votes.open(Proposal.running(space.id()));

        users.startOutage();
        try {
            voter.cast(proposal, 1).then().statusCode(201);
            stranger.cast(proposal, 1).then().statusCode(404);
        } finally {
            users.clearFaults();
        }
    }
}
