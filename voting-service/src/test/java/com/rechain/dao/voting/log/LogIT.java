package com.rechain.dao.voting.log;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.log.LogEntry;
import com.rechain.dao.tally.log.MerkleTree;
import com.rechain.dao.tally.log.Tile;
import com.rechain.dao.tally.note.InclusionProof;
import com.rechain.dao.tally.note.NoteKey;
import com.rechain.dao.tally.note.SignedReceipt;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.PublicLog;
import com.rechain.dao.voting.support.VoterClient;
import com.rechain.dao.voting.support.Votes;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A voter gets from a signed receipt to its proof, and anyone reads the log by its tiles. */
@QuarkusTest
class LogIT {
    private static final String SIGNATURE = "Receipt-Signature";

    FakeUserService users;

    @Inject Votes votes;
    @Inject Primary primary;

    @Test
    void aReceiptHasTheSameSignatureOnEveryRetry() {
        FakeSpace space = users.aSpace();
        VoterClient voter = VoterClient.of(space.aMember(5));
        Proposal proposal = votes.open(Proposal.running(space.id()));

        Response first = voter.cast(proposal, 1, "once");

        NoteKey key = PublicLog.key("receipts");
        String signature = first.header(SIGNATURE);
        assertThat(new SignedReceipt(first.asString(), signature).isSignedBy(key)).isTrue();
        assertThat(
                        new SignedReceipt(
                                        first.asString().replace("\"choice\":1", "\"choice\":2"),
                                        signature)
                                .isSignedBy(key))
                .isFalse();
        assertThat(voter.cast(proposal, 1, "once").header(SIGNATURE)).isEqualTo(signature);
        assertThat(voter.cast(proposal, 1).header(SIGNATURE)).isEqualTo(signature);
        assertThat(voter.get("/ballot", proposal).<String>path("receiptSignature"))
                .isEqualTo(signature);
    }

    @Test
    void oneCallLeadsFromAReceiptToItsProofAlsoInAPrivateSpace() {
        FakeSpace space = users.aSpace("PRIVATE");
        VoterClient voter = VoterClient.of(space.aMember(5));
        Proposal proposal = votes.open(Proposal.running(space.id()).hidden());
        LogEntry first = new LogEntry(proposal.id(), voter.cast(proposal, 1).path("ballotHash"));
        LogEntry second = new LogEntry(proposal.id(), voter.cast(proposal, 2).path("ballotHash"));

        InclusionProof proof = PublicLog.proof(second);

        assertThat(proof.includes(second)).isTrue();
        assertThat(proof.includes(first)).isFalse();
        assertThat(proof.checkpoint().signatureBy(PublicLog.key("checkpoints"))).isPresent();
        assertThat(PublicLog.proof(first).index()).isLessThan(proof.index());
    }

    @Test
    void aVoteIsPublishedAndCanceledOnceWhateverIsRepeated() {
        FakeSpace space = users.aSpace();
        space.aMember(5);
        Proposal proposal = votes.open(Proposal.running(space.id()));

        votes.publish(proposal);
        votes.cancel(proposal);
        votes.cancel(proposal);

        List<String> kinds =
                Sql.of("SELECT kind FROM log_record WHERE proposal_id = ?", proposal.id())
                        .list(primary, row -> row.getString(1));
        assertThat(kinds).containsExactlyInAnyOrder("PUBLISHED", "ELECTORATE", "CANCELED");
    }

    @Test
    void theTilesAddUpAndOnlyFullOnesAreCachedForEver() {
        PublicLog.grow(primary, 600);

        Response entries = tile("entries/001");
        byte[] leaves = tile("0/001").asByteArray();
        Response partial = tile("1/000.p/2");

        MerkleTree tree = new MerkleTree();
        for (int n = 0; n < Tile.FULL; n++) {
            byte[] leaf =
                    MerkleTree.leafHash(
                            Arrays.copyOfRange(entries.asByteArray(), n * 50 + 2, n * 50 + 50));
            assertThat(Arrays.copyOfRange(leaves, n * 32, n * 32 + 32)).isEqualTo(leaf);
            tree.append(leaf);
        }
        assertThat(partial.asByteArray()).hasSize(64).endsWith(tree.root());
        assertThat(entries.header("Cache-Control"))
                .isEqualTo("public, max-age=31536000, immutable");
        assertThat(partial.header("Cache-Control")).isEqualTo("public, max-age=1");
    }

    @Test
    void whatTheLogLacksIsNotFoundAndNotCached() {
        String proof = "/log/proof/" + Ids.next() + "/";

        for (String path :
                List.of(
                        "/log/tile/3/000",
                        "/log/tile/entries/x999/999",
                        "/log/tile/0/1",
                        proof + "0".repeat(64),
                        proof + "xyz")) {
            Response response = given().get(path);

            assertThat(response.statusCode()).as(path).isEqualTo(404);
            assertThat(response.header("Cache-Control")).isEqualTo("no-store");
        }
    }

    private static Response tile(String path) {
        return given().get("/log/tile/" + path).then().statusCode(200).extract().response();
    }
}
