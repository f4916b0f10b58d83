package com.rechain.dao.voting.secret.election;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The cryptographic state of a secret vote as it is stored, without its private keys.
 *
 * @param election the public parameters, as JSON of the Belenios voting system
 * @param groupId the group of trustees; null if the server alone holds the key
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

    /** The server's number among the key holders. A trustee's is this plus their seat. */
    public static final int SERVER = 1;

    /** The deadline for decrypting a vote that ended at {@code end}; after it, it is canceled. */
    public Instant openBy(Instant end) {
        return end.plus(Duration.ofDays(openWithinDays));
    }
}
