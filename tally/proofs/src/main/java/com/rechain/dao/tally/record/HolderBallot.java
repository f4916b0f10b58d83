package com.rechain.dao.tally.record;

import com.rechain.dao.tally.json.Sha256;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Builds the hash, receipt and log label of a ballot that a proxy holder cast for another member.
 * They are those of an ordinary ballot, plus a field that names the proxy holder.
 */
public final class HolderBallot {
    /** The JSON field that names the proxy holder. */
    public static final String FIELD = "castBy";

    private static final String START = "\"" + FIELD + "\":\"";
    private static final int ID_LENGTH = 36;

    private HolderBallot() {}

    /** The identifier of the ballot: the SHA-256 of its canonical text. */
    public static String hash(RecordedBallot ballot, UUID holderId) {
        return Sha256.hex(insert(ballot.canonical(), "\"choice\":", holderId));
    }

    /** The canonical receipt (RFC 8785). */
    public static String receipt(RecordedBallot ballot, String hash, UUID holderId) {
        return insert(ballot.receipt(hash), "\"choice\":", holderId);
    }

    /** The canonical label (RFC 8785). {@code holderId} is null for a voter's own ballot. */
    public static String label(BallotLabel label, @Nullable UUID holderId) {
        return holderId == null
                ? label.canonical()
                : insert(label.canonical(), "\"kind\":", holderId);
    }

    /** The proxy holder named in a canonical receipt; null for a voter's own ballot. */
    public static @Nullable UUID holderIn(String receipt) {
        int start = receipt.indexOf(START) + START.length();
        return start < START.length()
                ? null
                : UUID.fromString(receipt.substring(start, start + ID_LENGTH));
    }

    /** Only a hash and a time precede {@code nextField}, so the first match is the right one. */
    private static String insert(String canonical, String nextField, UUID holderId) {
        int at = canonical.indexOf(nextField);
        return canonical.substring(0, at) + START + holderId + "\"," + canonical.substring(at);
    }
}
