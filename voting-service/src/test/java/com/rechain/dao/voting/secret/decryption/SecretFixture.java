package com.rechain.dao.voting.secret.decryption;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.ballot.BallotCheck;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.tally.secret.Credential;
import com.rechain.dao.tally.secret.Election;
import com.rechain.dao.tally.secret.EncryptedBallot;
import com.rechain.dao.tally.secret.SecretVote;
import com.rechain.dao.tally.secret.group.Messages;
import com.rechain.dao.tally.secret.trustee.Ceremony;
import com.rechain.dao.tally.secret.trustee.Certificate;
import com.rechain.dao.tally.secret.trustee.TrusteeSeed;
import com.rechain.dao.tally.system.VotingSystem;
import com.rechain.dao.tally.verify.SecretMain;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.MovableClock;
import com.rechain.dao.voting.counting.archive.ArchiveFixture;
import com.rechain.dao.voting.counting.closing.VoteCloser;
import com.rechain.dao.voting.support.Ledger;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.VoterClient;
import com.rechain.dao.voting.support.Votes;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** Votes in secret as a program does, and takes trustees through their ceremony. */
@Singleton
public class SecretFixture {
    static final String ARCHIVE = "/ballots/export/archive";

    @Inject Votes votes;
    @Inject MovableClock clock;
    @Inject Ledger ledger;
    @Inject VoteCloser closer;
    @Inject SecretCloser secretCloser;

    /** A trustee, and the code on the recovery sheet. */
    record Keeper(VoterClient client, TrusteeSeed seed) {}

    public static Proposal secret(FakeSpace space, SystemName system, String rules) {
        return Proposal.running(space.id())
                .under(
                        system,
                        ((ObjectNode) Messages.parse(rules))
                                .put("secret", "belenios-3.3.0")
                                .toString());
    }

    public static String encrypt(VoterClient voter, Proposal proposal, List<Integer> ticks) {
        return encryptAll(voter, proposal, List.of(ticks));
    }

    private static String encryptAll(
            VoterClient voter, Proposal proposal, List<List<Integer>> ticks) {
        Response handed = voter.get("/ballot/credential", proposal);
        return EncryptedBallot.encrypt(
                Election.parse(handed.path("election")),
                new Credential(handed.path("credential")),
                ticks);
    }

    public static Response put(VoterClient voter, Proposal proposal, String encrypted) {
        return voter.put(proposal, Messages.object().put("encrypted", encrypted).toString());
    }

    /** Returns the receipt. */
    public static String cast(VoterClient voter, Proposal proposal, String choice) {
        SecretVote vote =
                new SecretVote(proposal.id(), proposal.rules(), proposal.choices().size());
        BallotCheck check =
                VotingSystem.of(vote.rules().system())
                        .check(Messages.parse(choice), vote.options(), vote.rules());
        Response stored =
                put(
                        voter,
                        proposal,
                        encryptAll(
                                voter, proposal, vote.ticks(((BallotCheck.Valid) check).choice())));
        assertThat(stored.statusCode()).as(stored.asString()).isIn(200, 201);
        return stored.asString();
    }

    static ArchiveFixture.Verdict command(VoterClient caller, String... words) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(output, true, UTF_8);
        // Tests end votes ahead of their time.
        Clock later = Clock.offset(Clock.systemUTC(), Duration.ofDays(2));
        try {
            SecretMain.Device device =
                    new SecretMain.Device(
                            Files.createTempDirectory(Path.of("target"), "trustee"),
                            later,
                            _ -> true);
            return new ArchiveFixture.Verdict(
                    SecretMain.run(words, caller.token(), out, out, device),
                    output.toString(UTF_8));
        } catch (InterruptedException | IOException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Ends a vote, and waits until it has reached a step. */
    public void end(Proposal proposal, VoterClient reader, String step) {
        clock.stopAt(proposal.endsAt().plusSeconds(60));
        try {
            awaitStep(proposal, reader, step);
        } finally {
            clock.run();
        }
    }

    void awaitStep(Proposal proposal, VoterClient reader, String step) {
        Votes.await(() -> {
            closer.closeDue();
            secretCloser.advanceDue();
            return step.equals(reader.get("/secret", proposal).path("step"));
        });
    }

    /** As if the time for the next look at the vote had come. */
    void wake(Proposal proposal) {
        ledger.tamper(
                "UPDATE secret_election SET due_at = '2020-01-01' WHERE proposal_id = ? AND due_at IS NOT NULL",
                proposal.id());
    }

    static byte[] archive(VoterClient reader, Proposal proposal, String path) {
        return Votes.awaitOk(() -> reader.get(path, proposal)).asByteArray();
    }

    static List<Keeper> threeMembers(FakeSpace space) {
        return Stream.generate(() ->
                        new Keeper(VoterClient.of(space.aMember("ADMIN", 1)), TrusteeSeed.random()))
                .limit(3)
                .toList();
    }

    static Response name(VoterClient admin, FakeSpace space, List<Keeper> keepers, int threshold) {
        return admin.with()
                .body(
                        Map.of(
                                "userIds",
                                keepers.stream().map(one -> one.client.userId()).toList(),
                                "threshold",
                                threshold))
                .put("/api/v1/spaces/{id}/trustees", space.id());
    }

    static Response send(
            Keeper keeper, FakeSpace space, String groupId, String round, JsonNode message) {
        return keeper.client
                .with()
                .body(Map.of("round", round, "message", message.toString()))
                .put("/api/v1/spaces/{id}/trustees/{group}/message", space.id(), groupId);
    }

    static Response trustees(VoterClient reader, FakeSpace space) {
        return reader.with().get("/api/v1/spaces/{id}/trustees", space.id());
    }

    /** Two of three, with what the API hands them. */
    static List<Keeper> ceremony(FakeSpace space) {
        List<Keeper> keepers = threeMembers(space);
        String id = name(keepers.getFirst().client, space, keepers, 2).path("forming.id");
        for (String round : List.of("CERTIFICATE", "POLYNOMIAL", "SHARE")) {
            for (int seat = 1; seat <= 3; seat++) {
                Keeper keeper = keepers.get(seat - 1);
                JsonNode group =
                        Messages.parse(trustees(keeper.client, space).asString()).path("forming");
                send(keeper, space, id, round, message(keeper.seed, seat, group))
                        .then()
                        .statusCode(200);
            }
        }
        return keepers;
    }

    static void open(Keeper keeper, Proposal proposal, Path folder) throws IOException {
        Path code =
                Files.writeString(
                        folder.resolve("code.txt"),
                        "Recovery sheet\r\n\r\n" + keeper.seed.text() + "\r\n");
        ArchiveFixture.Verdict verdict =
                command(keeper.client, "open", ArchiveFixture.address(proposal), code.toString());
        assertThat(verdict.output()).contains("Your part");
    }

    private static JsonNode message(TrusteeSeed seed, int seat, JsonNode group) {
        Function<String, List<JsonNode>> sent =
                field -> Messages.list(group.path(field), text -> Messages.parse(text.asText()));
        return switch (group.path("round").asText()) {
            case "CERTIFICATE" -> seed.certificate(new Certificate.Seat(3, 2, seat));
            case "POLYNOMIAL" -> seed.polynomial(Ceremony.of(2, sent.apply("certificates")));
            default ->
                    seed.share(
                            Ceremony.of(2, sent.apply("certificates")),
                            seat,
                            sent.apply("polynomials"));
        };
    }
}
