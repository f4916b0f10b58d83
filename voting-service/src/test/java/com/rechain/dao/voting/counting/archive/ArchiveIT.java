package com.rechain.dao.voting.counting.archive;

import static com.rechain.dao.voting.counting.archive.ArchiveFixture.address;
import static com.rechain.dao.voting.counting.archive.ArchiveFixture.assertVerified;
import static com.rechain.dao.voting.counting.archive.ArchiveFixture.verify;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.notNullValue;
import static org.hamcrest.Matchers.nullValue;

import com.rechain.dao.tally.log.LogEntry;
import com.rechain.dao.tally.note.Checkpoint;
import com.rechain.dao.tally.note.InclusionProof;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.tally.secret.group.Messages;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.voting.support.Ledger;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.PublicLog;
import com.rechain.dao.voting.support.SampleVotes;
import com.rechain.dao.voting.support.VoterClient;
import com.rechain.dao.voting.support.Votes;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import jakarta.inject.Inject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The verifier accepts the archives of honest votes. */
@QuarkusTest
class ArchiveIT {
    private static final String ARCHIVE = "/ballots/export/archive";

    FakeUserService users;

    @Inject ArchiveFixture archives;
    @Inject Votes votes;
    @Inject Ledger ledger;

    @ParameterizedTest
    @EnumSource
    void everySystemWithDelegationsAndAChangedVote(SystemName system) {
        FakeSpace space = users.aSpace();
        VoterClient proxy = VoterClient.of(space.aMember(1_000));
        VoterClient returning = VoterClient.of(space.aMember(40));
        VoterClient emptied = VoterClient.of(space.aMember(0));
        space.delegate(space.aMember(725), proxy.userId(), "SPACE", 5_000);
        space.delegate(returning.userId(), emptied.userId(), "SPACE", 10_000);
        Proposal proposal = Proposal.running(space.id()).under(system, SampleVotes.rules(system));
        archives.open(proposal);
        List<String> choices = SampleVotes.choices(system);
        cast(proxy, proposal, choices.getLast());
        cast(proxy, proposal, choices.getFirst());
        cast(emptied, proposal, choices.getFirst());
        cast(returning, proposal, choices.getLast());
        archives.close(proposal, proxy);

        assertVerified(verify(null, address(proposal)));
    }

    @Test
    void theLogTellsWhoWasAdmittedByACorrectedAddress() {
        FakeSpace space = users.aSpace();
        VoterClient owner = VoterClient.of(space.aMember(1));
        UUID mistyped = space.invitations().invite(7);
        UUID right = space.invitations().invite(2);
        Proposal proposal = Proposal.running(space.id()).ruledBy("{\"inviteesEligible\":true}");
        archives.open(proposal);

        space.invitations().readdress(mistyped);
        for (UUID invitation : List.of(mistyped, right)) {
            VoterClient invitee = VoterClient.of(UUID.randomUUID());
            space.invitations().accept(invitation, invitee.userId());
            cast(invitee, proposal, "1");
        }
        archives.close(proposal, owner);

        assertThat(verify(null, address(proposal)))
                .satisfies(verdict -> {
                    assertVerified(verdict);
                    assertThat(verdict.output())
                            .contains(
                                    "2 invited people were admitted",
                                    "For 1 of them, an admin changed");
                });
    }

    @Test
    void aPrivateVoteWithInviteesThatEndsEarly() {
        FakeSpace space = users.aSpace("PRIVATE");
        VoterClient owner = VoterClient.of(space.aMember(1));
        VoterClient invitee = VoterClient.of(UUID.randomUUID());
        UUID invitation = space.invitations().invite(7);
        space.invitations().invite(2);
        Proposal proposal =
                Proposal.running(space.id())
                        .ruledBy(
                                "{\"inviteesEligible\":true,\"changeOfVote\":\"NONE\",\"delegation\":{\"depth\":\"0\"},\"ending\":{\"early\":true}}");
        archives.open(proposal);
        space.invitations().accept(invitation, invitee.userId());
        cast(owner, proposal, "2");
        cast(invitee, proposal, "1");
        archives.close(proposal, owner);

        assertThat(ledger.row(proposal.id()).endsAt()).isBefore(proposal.endsAt());
        assertVerified(verify(owner.token(), address(proposal)));
        assertThat(verify(null, address(proposal)))
                .satisfies(verdict -> {
                    assertThat(verdict.status()).isEqualTo(2);
                    assertThat(verdict.output()).contains("404", "DAO_TOKEN");
                });
    }

    @Test
    void anArchiveIsCheckedWithoutAServerAndKeepsReplacedBallotsSecret(@TempDir Path folder)
            throws IOException {
        FakeSpace space = users.aSpace();
        VoterClient voter = VoterClient.of(space.aMember(5));
        for (int i = 0; i < ArchiveRows.PAGE; i++) {
            space.aMember(1);
        }
        Proposal proposal = Proposal.running(space.id());
        archives.open(proposal);
        Path replaced =
                Files.writeString(
                        folder.resolve("first.json"),
                        voter.put(proposal, "{\"choice\":2,\"reason\":\"At first\"}").asString());
        LogEntry first =
                new LogEntry(proposal.id(), voter.get("/ballot", proposal).path("ballotHash"));
        InclusionProof proof = PublicLog.proof(first);
        Path earlier = Files.writeString(folder.resolve("first.tlog-proof"), proof.toString());
        cast(voter, proposal, "1");
        Path receipt =
                Files.writeString(
                        folder.resolve("second.json"), voter.get("/ballot", proposal).asString());
        archives.close(proposal, voter);
        long since = Checkpoint.in(proof.checkpoint()).orElseThrow().size();
        Path file =
                Files.write(
                        folder.resolve("archive.zip"),
                        voter.get(ARCHIVE + "?since=" + since, proposal).asByteArray());

        ArchiveFixture.Verdict verdict =
                verify(
                        null,
                        file.toString(),
                        "--receipt",
                        receipt.toString(),
                        "--receipt",
                        replaced.toString(),
                        "--checkpoint",
                        earlier.toString(),
                        "--key",
                        voter.get("/ballot", proposal).path("keyFingerprint"));

        assertVerified(verdict);
        assertThat(voter.get("/ballot", proposal).<String>path("keyFingerprint"))
                .isEqualTo(PublicLog.key("checkpoints").fingerprint().toString());
        assertThat(verdict.output())
                .contains(
                        "1 ballots of 5,001 voters",
                        "The ballot of your receipt was counted",
                        "Ballot 2 has replaced it");
        try (ZipFile zip = new ZipFile(file.toFile())) {
            assertThat(
                            new String(
                                    zip.getInputStream(zip.getEntry("ballots.jsonl"))
                                            .readAllBytes(),
                                    UTF_8))
                    .contains("Because")
                    .doesNotContain("At first", "\"choice\":2");
            assertThat(
                            new String(
                                    zip.getInputStream(zip.getEntry("records.jsonl"))
                                            .readAllBytes(),
                                    UTF_8))
                    .contains(first.hash())
                    .doesNotContain(
                            Messages.parse(Files.readString(replaced)).path("nonce").asText());
            assertThat(
                            new String(
                                    zip.getInputStream(zip.getEntry("README.html")).readAllBytes(),
                                    UTF_8))
                    .contains("A title", "SUCCEEDED\"></i>");
        }
    }

    @Test
    void aLoggedVoteWithoutItsRecordsDoesNotPassForOneFromBeforeTheLog() {
        FakeSpace space = users.aSpace();
        VoterClient voter = VoterClient.of(space.aMember(5));
        Proposal proposal = Proposal.running(space.id());
        archives.open(proposal);
        cast(voter, proposal, "1");
        archives.close(proposal, voter);
        ledger.tamper(
                "DELETE FROM log_record WHERE proposal_id = ? AND kind <> 'RESULT'", proposal.id());

        ArchiveFixture.assertFails(verify(null, address(proposal)), "the archive does not explain");
    }

    @Test
    void withOneMemberOneVoteWeightsDoNotCount() {
        FakeSpace space = users.aSpace();
        space.scale(2, "shares");
        VoterClient rich = VoterClient.of(space.aMember(2_375));
        VoterClient proxy = VoterClient.of(space.aMember(550));
        space.delegate(space.aMember(725), proxy.userId(), "SPACE", 10_000);
        space.invitations().invite(900);
        Proposal proposal =
                Proposal.running(space.id())
                        .ruledBy("{\"oneMemberOneVote\":true,\"inviteesEligible\":true}");
        archives.open(proposal);
        cast(rich, proposal, "2");
        cast(proxy, proposal, "1");
        archives.close(proposal, rich);

        rich.get("/result", proposal)
                .then()
                .body("result.scores.score", contains("2", "1", "0"))
                .body("result.eligible.weight", equalTo("4"));
        assertVerified(verify(null, address(proposal)));
    }

    @Test
    void anAuditorReadsOnePrivateVoteUntilAnAdminEndsTheLink() {
        FakeSpace space = users.aSpace("PRIVATE");
        VoterClient admin = VoterClient.of(space.aMember("ADMIN", 1));
        VoterClient member = VoterClient.of(space.aMember(1));
        Proposal other = votes.open(Proposal.running(space.id()));
        Proposal proposal = Proposal.running(space.id());
        archives.open(proposal);
        archives.close(proposal, admin);
        String route = "/api/v1/proposals/" + proposal.id() + "/auditor-link";

        member.with().post(route).then().statusCode(403);
        String replaced = auditorsAddress(admin.with().post(route).path("path"));
        String link = auditorsAddress(admin.with().post(route).path("path"));

        assertVerified(verify(null, link));
        admin.with().get(route).then().body("expiresAt", notNullValue()).body("path", nullValue());
        assertThat(verify(null, replaced).output()).contains("404 There is no such proposal");
        assertThat(
                        verify(null, link.replace(proposal.id().toString(), other.id().toString()))
                                .output())
                .contains("404 There is no such proposal");
        ledger.tamper(
                "UPDATE auditor_link SET expires_at = '2020-01-01' WHERE proposal_id = ?",
                proposal.id());
        assertThat(verify(null, link).status()).isEqualTo(2);
        link = auditorsAddress(admin.with().post(route).path("path"));
        admin.with().delete(route).then().body("expiresAt", nullValue());
        assertThat(verify(null, link).status()).isEqualTo(2);
    }

    private static String auditorsAddress(String path) {
        return "http://127.0.0.1:" + RestAssured.port + path;
    }

    @Test
    void thereIsNoArchiveBeforeTheResult() {
        FakeSpace space = users.aSpace();
        VoterClient voter = VoterClient.of(space.aMember(5));
        Proposal hidden = votes.open(Proposal.running(space.id()).hidden());
        Proposal open = votes.open(Proposal.running(space.id()));

        voter.get(ARCHIVE, hidden).then().statusCode(423);
        voter.get(ARCHIVE, open).then().statusCode(404);
        voter.get(ARCHIVE + "?since=-1", open).then().statusCode(400);
    }

    private static void cast(VoterClient voter, Proposal proposal, String choice) {
        assertThat(
                        voter.put(
                                        proposal,
                                        "{\"choice\":%s,\"reason\":\"Because \\\"so\\\"\\nüber\"}"
                                                .formatted(choice))
                                .statusCode())
                .isIn(200, 201);
    }
}
