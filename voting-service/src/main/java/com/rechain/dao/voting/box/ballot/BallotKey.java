package com.rechain.dao.voting.box.ballot;

import java.util.Comparator;
import java.util.UUID;

/**
 * The unique key of current ballots: a proposal and a voter. Keys sort as the database sorts them,
 * so that locks are always taken in the same order.
 */
public record BallotKey(UUID proposalId, UUID voterId) implements Comparable<BallotKey> {
    private static final Comparator<BallotKey> ORDER =
            Comparator.comparing(BallotKey::proposalId, BallotKey::compareBytes)
                    .thenComparing(BallotKey::voterId, BallotKey::compareBytes);

    @Override
    public int compareTo(BallotKey other) {
        return ORDER.compare(this, other);
    }

    /** BINARY(16) compares unsigned bytes; UUID.compareTo compares signed longs. */
    private static int compareBytes(UUID a, UUID b) {
        int high = Long.compareUnsigned(a.getMostSignificantBits(), b.getMostSignificantBits());
        return high != 0
                ? high
                : Long.compareUnsigned(a.getLeastSignificantBits(), b.getLeastSignificantBits());
    }
}
