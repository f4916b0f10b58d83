package com.rechain.dao.voting.log.witness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rechain.dao.tally.log.MerkleTree;
import com.rechain.dao.tally.note.Checkpoint;
import com.rechain.dao.tally.note.NoteKey;
import com.rechain.dao.tally.note.SignedNote;
import com.rechain.dao.test.fake.HttpStub;
import com.rechain.dao.voting.log.store.SignedCheckpoint;
import java.net.http.HttpClient;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a witness can do wrong. LogPeerIT has a real one. */
class WitnessClientTest {
    private static final NoteKey KEY = NoteKey.of("witness.example", new byte[32]);
    private static final MerkleTree TREE = new MerkleTree().append(new byte[32]);
    private static final SignedCheckpoint SIGNED =
            SignedCheckpoint.of(
                    new SignedNote(
                            Checkpoint.of("log", TREE).text(),
                            List.of(new SignedNote.Line("log", "AAAA"))));

    @ParameterizedTest
    @CsvSource({
        "200, — witness.example AAAA, no valid cosignature",
        "404, unknown, does not know this log",
        "409, 1, has forked",
        "422, wrong, has forked",
        "500, oops, it answers 500",
        "409, 7, Ahead[size=7]"
    })
    void anAnswerWithoutACosignatureIsExplained(int status, String body, String outcome)
            throws InterruptedException {
        try (HttpStub stub =
                        HttpStub.start(exchange ->
                                HttpStub.answer(exchange, status, "text/plain", body + "\n"));
                HttpClient http = HttpClient.newHttpClient()) {
            WitnessClient witness = WitnessClient.of(KEY + " " + stub.url() + "/");

            assertThat(witness.cosign(http, SIGNED, (_, _) -> TREE.root()).toString())
                    .contains(outcome);
        }
    }

    @Test
    void aWitnessNeedsItsKey() {
        assertThatThrownBy(() -> WitnessClient.of("https://witness.example"))
                .hasMessageContaining("DAO_PUBLIC_LOG_WITNESSES")
                .hasMessageContaining("verifier key");
    }
}
