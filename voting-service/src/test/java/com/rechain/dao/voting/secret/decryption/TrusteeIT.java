package com.rechain.dao.voting.secret.decryption;

import static com.rechain.dao.voting.counting.archive.ArchiveFixture.address;
import static com.rechain.dao.voting.counting.archive.ArchiveFixture.assertVerified;
import static com.rechain.dao.voting.counting.archive.ArchiveFixture.verify;
import static com.rechain.dao.voting.secret.decryption.SecretFixture.cast;
import static com.rechain.dao.voting.secret.decryption.SecretFixture.command;
import static com.rechain.dao.voting.secret.decryption.SecretFixture.secret;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.nullValue;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.tally.secret.Election;
import com.rechain.dao.tally.secret.EncryptedTally;
import com.rechain.dao.tally.secret.group.Scalars;
import com.rechain.dao.tally.secret.trustee.Certificate;
import com.rechain.dao.tally.secret.trustee.PartialDecryption;
import com.rechain.dao.tally.secret.trustee.TrusteeSeed;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.voting.box.BoxState;
import com.rechain.dao.voting.counting.archive.ArchiveFixture;
import com.rechain.dao.voting.support.Ledger;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.VoterClient;
import com.rechain.dao.voting.support.Votes;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Trustees make their key, and open a result. */
@QuarkusTest
class TrusteeIT {
    FakeUserService users;
    @Inject ArchiveFixture archives;
    @Inject SecretFixture secrets;
    @Inject Ledger ledger;
    @Inject Votes votes;

    @Test
    void twoOfThreeOpenTheResultOfAVoteThatBeganWithThem(@TempDir Path folder) throws IOException {
        FakeSpace space = users.aSpace();
        List<SecretFixture.Keeper> keepers = SecretFixture.ceremony(space);
        VoterClient admin = keepers.getFirst().client();
        VoterClient voter = VoterClient.of(space.aMember(5));
        Proposal proposal = secret(space, SystemName.BASIC, "{}");
        archives.open(proposal);
        cast(voter, proposal, "2");
        decrypt(admin, proposal, "{}").then().statusCode(409);
        admin.with()
                .delete(
                        "/api/v1/spaces/{id}/trustees/{group}",
                        space.id(),
                        SecretFixture.trustees(admin, space).<String>path("ready.id"))
                .then()
                .statusCode(200)
                .body("ready", nullValue());

        secrets.end(proposal, voter, "AWAITING_TRUSTEES");
        voter.get("/secret/share", proposal).then().statusCode(403);
        decrypt(voter, proposal, "{}").then().statusCode(403);
        decrypt(admin, proposal, wrongDecryption(admin, proposal))
                .then()
                .statusCode(422)
                .body("detail", containsString("not that of its trustee"));
        SecretFixture.open(keepers.get(2), proposal, folder);

        voter.get("/secret", proposal)
                .then()
                .body("step", equalTo("AWAITING_TRUSTEES"))
                .body("trustees.hasOpened", contains(false, false, true));
        voter.get("/result", proposal).then().statusCode(423);
        String reminders = "/api/v1/proposals/" + proposal.id() + "/secret/reminders";
        remind(voter, reminders, keepers.get(1)).then().statusCode(403);
        remind(admin, reminders, keepers.get(2)).then().statusCode(409);
        remind(admin, reminders, keepers.get(1)).then().statusCode(204);
        remind(admin, reminders, keepers.get(1))
                .then()
                .statusCode(409)
                .body("detail", containsString("ten minutes"));
        SecretFixture.open(keepers.get(0), proposal, folder);
        secrets.awaitStep(proposal, voter, "OPENED");
        voter.get("/result", proposal).then().body("result.scores.score", contains("0", "5", "0"));
        ArchiveFixture.Verdict verdict = verify(null, address(proposal));
        assertVerified(verdict);
        assertThat(verdict.output()).contains("the server and 2 of 3 trustees");
    }

    @Test
    void aTrusteeDoesNotDecryptTotalsThatLeaveABallotOutAndTheDeadlineCancelsTheVote(
            @TempDir Path folder) throws IOException {
        FakeSpace space = users.aSpace();
        SecretFixture.Keeper keeper = SecretFixture.ceremony(space).getFirst();
        VoterClient target = VoterClient.of(space.aMember(5));
        Proposal proposal = secret(space, SystemName.BASIC, "{}");
        archives.open(proposal);
        cast(target, proposal, "2");
        cast(keeper.client(), proposal, "1");
        ledger.tamper(
                "DELETE FROM secret_ballot WHERE proposal_id = ? AND voter_id = UNHEX('%s')"
                        .formatted(keeper.client().userId().toString().replace("-", "")),
                proposal.id());
        secrets.end(proposal, target, "AWAITING_TRUSTEES");

        ArchiveFixture.Verdict verdict =
                command(
                        keeper.client(),
                        "open",
                        address(proposal),
                        Files.writeString(folder.resolve("code"), keeper.seed().text()).toString());

        assertThat(verdict.output())
                .contains("is not among the encrypted ballots", "Nothing was decrypted");
        target.get("/secret", proposal)
                .then()
                .body("trustees.hasOpened", contains(false, false, false));
        ledger.tamper(
                "UPDATE box SET ends_at = ends_at - INTERVAL 15 DAY WHERE proposal_id = ?",
                proposal.id());
        secrets.wake(proposal);
        secrets.awaitStep(proposal, target, "CANCELED");
    }

    @Test
    void onlyAdminsNameTrusteesAndOnlyDifferentMembers() {
        FakeSpace space = users.aSpace();
        List<SecretFixture.Keeper> keepers = SecretFixture.threeMembers(space);
        VoterClient admin = keepers.getFirst().client();
        SecretFixture.Keeper stranger =
                new SecretFixture.Keeper(VoterClient.of(UUID.randomUUID()), TrusteeSeed.random());

        SecretFixture.name(VoterClient.of(space.aMember(1)), space, keepers, 2)
                .then()
                .statusCode(403);
        SecretFixture.name(stranger.client(), space, keepers, 2).then().statusCode(404);
        SecretFixture.name(admin, space, keepers, 4).then().statusCode(400);
        SecretFixture.name(admin, space, keepers, 1).then().statusCode(400);
        SecretFixture.name(
                        admin,
                        space,
                        Stream.concat(
                                        keepers.stream(),
                                        SecretFixture.threeMembers(space).stream().limit(1))
                                .toList(),
                        2)
                .then()
                .statusCode(400)
                .body("errors[0].rule", equalTo("above-half"));
        SecretFixture.name(admin, space, List.of(keepers.get(0), keepers.get(0)), 2)
                .then()
                .statusCode(400);
        SecretFixture.name(admin, space, List.of(keepers.get(0), stranger), 2)
                .then()
                .statusCode(400);

        String id = SecretFixture.name(admin, space, keepers, 2).path("forming.id");
        SecretFixture.name(admin, space, keepers, 2).then().body("forming.id", equalTo(id));
    }

    @Test
    void theCeremonyTakesOneTrueMessageOfEachTrusteeInEachRound() {
        FakeSpace space = users.aSpace();
        List<SecretFixture.Keeper> keepers = SecretFixture.threeMembers(space);
        SecretFixture.Keeper ada = keepers.getFirst();
        String id = SecretFixture.name(ada.client(), space, keepers, 2).path("forming.id");
        JsonNode certificate = ada.seed().certificate(new Certificate.Seat(3, 2, 1));

        SecretFixture.send(keepers.get(1), space, id, "CERTIFICATE", certificate)
                .then()
                .statusCode(422);
        SecretFixture.send(
                        SecretFixture.threeMembers(space).getFirst(),
                        space,
                        id,
                        "CERTIFICATE",
                        certificate)
                .then()
                .statusCode(403);
        SecretFixture.send(ada, space, id, "SHARE", certificate).then().statusCode(409);
        SecretFixture.send(ada, space, id, "CERTIFICATE", certificate).then().statusCode(200);
        SecretFixture.send(ada, space, id, "CERTIFICATE", certificate)
                .then()
                .statusCode(200)
                .body("forming.trustees.hasSent", contains(true, false, false))
                .body("forming.certificates", hasSize(0));
        SecretFixture.send(
                        ada,
                        space,
                        id,
                        "CERTIFICATE",
                        TrusteeSeed.random().certificate(new Certificate.Seat(3, 2, 1)))
                .then()
                .statusCode(409);

        String reminders = "/api/v1/spaces/" + space.id() + "/trustees/" + id + "/reminders";
        remind(keepers.get(1).client(), reminders, ada).then().statusCode(409);
        remind(ada.client(), reminders, keepers.get(1)).then().statusCode(200);
        space.remove(keepers.get(2).client().userId());
        Votes.await(() ->
                SecretFixture.trustees(ada.client(), space)
                        .<Boolean>path("forming.trustees[2].hasLeft"));
    }

    @Test
    void aVoteThatItsTrusteesCouldNotOpenIsCanceledAtItsStart() {
        FakeSpace space = users.aSpace();
        SecretFixture.ceremony(space)
                .subList(1, 3)
                .forEach(keeper -> space.remove(keeper.client().userId()));
        Proposal proposal = secret(space, SystemName.BASIC, "{}");

        votes.publish(proposal);

        Votes.await(() -> ledger.row(proposal.id()).state() == BoxState.CANCELED);
    }

    private static Response remind(VoterClient by, String path, SecretFixture.Keeper whom) {
        return by.with().body(Map.of("userId", whom.client().userId())).post(path);
    }

    private static Response decrypt(VoterClient trustee, Proposal proposal, String decryption) {
        return trustee.with()
                .body(Map.of("decryption", decryption))
                .put("/api/v1/proposals/{id}/secret/decryption", proposal.id());
    }

    private static String wrongDecryption(VoterClient trustee, Proposal proposal) {
        Election election =
                Election.parse(trustee.get("/ballot/credential", proposal).path("election"));
        return PartialDecryption.make(election, EncryptedTally.empty(election), Scalars.random());
    }
}
