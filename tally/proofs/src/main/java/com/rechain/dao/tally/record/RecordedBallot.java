package com.rechain.dao.tally.record;

import com.rechain.dao.tally.json.Sha256;
import java.math.BigInteger;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A stored ballot and its canonical text. For a token holder's ballot, the text also includes a
 * {@link BallotSignature}.
 *
 * @param choice the canonical text of the choice
 * @param nonce 32 random hexadecimal digits
 */
public record RecordedBallot(
        UUID proposalId,
        UUID voterId,
        int revision,
        String choice,
        @Nullable String reasonHash,
        BigInteger weight,
        String rulesHash,
        String nonce,
        Instant castAt) {

    /** The identifier of the ballot: the SHA-256 of its canonical text. */
    public String hash() {
        return hash(null);
    }

    public String hash(@Nullable BallotSignature signature) {
        return Sha256.hex(canonical(signature));
    }

    /** The canonical ballot (RFC 8785). */
    public String canonical() {
        return canonical(null);
    }

    public String canonical(@Nullable BallotSignature signature) {
        return "{" + fields(signature);
    }

    /** The canonical receipt (RFC 8785): the ballot with its hash. */
    public String receipt(String hash) {
        return receipt(hash, null);
    }

    public String receipt(String hash, @Nullable BallotSignature signature) {
        return "{\"ballotHash\":\"" + hash + "\"," + fields(signature);
    }

    /**
     * Written by hand, because this runs for every ballot. The names are in order, and no value
     * needs an escape.
     */
    private String fields(@Nullable BallotSignature signature) {
        return "\"castAt\":\""
                + castAt
                + "\",\"choice\":"
                + choice
                + ",\"nonce\":\""
                + nonce
                + "\",\"proposalId\":\""
                + proposalId
                + "\",\"reasonHash\":"
                + (reasonHash == null ? "null" : '"' + reasonHash + '"')
                + ",\"revision\":"
                + revision
                + ",\"rulesHash\":\""
                + rulesHash
                + "\","
                + (signature == null ? "" : signature.fields())
                + "\"voterId\":\""
                + voterId
                + "\",\"weight\":\""
                + weight
                + "\"}";
    }
}
