package com.rechain.dao.voting.counting.archive;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.verify.VerifyMain;
import com.rechain.dao.test.fake.FakeServices;
import com.rechain.dao.test.fake.MovableClock;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.VoterClient;
import com.rechain.dao.voting.support.Votes;
import io.restassured.RestAssured;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;

/** Opens and closes votes, and runs the verifier. */
@Singleton
public class ArchiveFixture {
    static final String BODY = "Plant forty trees.";

    @Inject Votes votes;
    @Inject MovableClock clock;

    /** The output of the verifier, and its exit status. */
    public record Verdict(int status, String output) {}

    /** Opens a vote. Returns the wording that proposal-service shows, which a test may change. */
    public ObjectNode open(Proposal proposal) {
        ObjectNode wording =
                JsonNodeFactory.instance.objectNode().put("title", "A title").put("body", BODY);
        proposal.choices().forEach(wording.putArray("choices")::add);
        wording.set("rules", proposal.rules().toJson());
        FakeServices.proposals().wording(proposal.id(), wording);
        String published = proposal.published(proposal.rules().hash());
        votes.dispatch(
                "proposal.published.v1",
                proposal.id(),
                "{\"bodyHash\":\"" + Sha256.hex(BODY) + "\"," + published.substring(1));
        votes.awaitElectorate(proposal.id());
        return wording;
    }

    /** Closes a vote, and waits until its archive can be downloaded. */
    public void close(Proposal proposal, VoterClient reader) {
        clock.stopAt(proposal.endsAt().plusSeconds(60));
        try {
            votes.close(proposal);
        } finally {
            clock.run();
        }
        Votes.await(() -> reader.get("/ballots/export/archive", proposal).statusCode() == 200);
    }

    public static String address(Proposal proposal) {
        return "http://127.0.0.1:" + RestAssured.port + "/p/" + proposal.id();
    }

    public static Verdict verify(String token, String... words) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(output, true, UTF_8);
        try {
            return new Verdict(VerifyMain.run(words, token, out, out), output.toString(UTF_8));
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    public static void assertVerified(Verdict verdict) {
        assertThat(verdict.output()).contains("\nVERIFIED: ");
        assertThat(verdict.status()).isZero();
    }

    public static void assertFails(Verdict verdict, String discrepancy) {
        assertThat(verdict.output()).contains(discrepancy, "FAILED").doesNotContain("VERIFIED");
        assertThat(verdict.status()).isEqualTo(1);
    }
}
