package com.rechain.dao.tally.record;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.tally.json.CanonicalJson;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.json.StrictJson;
import java.math.BigInteger;
import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The leaf and the receipt of a holder are canonical JSON. */
class SignedRecordsTest {

    private static final UUID ID = new UUID(1, 2);

    @Test
    void aLeafHasItsAddress() {
        String leaf = new EligibleVoter(ID, BigInteger.TEN, BigInteger.ONE, "cd").canonical("0xab");

        assertThat(leaf).isEqualTo(canonical(leaf)).contains("\"address\":\"0xab\"");
    }

    @Test
    void theHashOfAReceiptCoversItsSignature() {
        RecordedBallot ballot =
                new RecordedBallot(ID, ID, 1, "1", null, BigInteger.ONE, "00", "00", Instant.EPOCH);
        BallotSignature signature = BallotSignature.of("abc".getBytes(UTF_8), 7L);
        String receipt = ballot.receipt("00", signature);

        assertThat(receipt)
                .isEqualTo(canonical(receipt))
                .contains("\"signatureBlock\":\"7\",\"signatureHash\":\"ba7816bf");
        assertThat(ballot.hash(signature))
                .isEqualTo(Sha256.hex(receipt.replace("\"ballotHash\":\"00\",", "")));
    }

    private static String canonical(String json) {
        return CanonicalJson.text(StrictJson.parse(json).orElseThrow());
    }
}
