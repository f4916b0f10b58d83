package com.rechain.dao.voting.secret.election;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The election of a secret vote as it is stored, without its keys.
 *
 * @param groupId the trustees; null if the server alone holds the key
 * @param openWithinDays how long after the end the totals can be decrypted
 * @param tally the encrypted totals; null until they are added up
 * @param totals null until they are decrypted
 */
public record SecretElection(
        UUID proposalId,
        String election,
        String trustees,
        @Nullable UUID groupId,
        int openWithinDays,
        @Nullable String tally,
        @Nullable List<BigInteger> totals) {

    /** The number of the server among the trustees. Those of a group follow by their seats. */
    public static final int SERVER = 1;

    /** When a vote that ended at {@code end} is canceled if it has no result. */
    public Instant openBy(Instant end) {
        return end.plus(Duration.ofDays(openWithinDays));
    }
}
