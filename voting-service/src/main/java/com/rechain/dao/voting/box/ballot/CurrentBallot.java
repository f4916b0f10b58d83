package com.rechain.dao.voting.box.ballot;

import com.rechain.dao.tally.record.HolderBallot;
import java.math.BigInteger;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The ballot of a voter that counts at the moment, with its receipt.
 *
 * @param weight the weight that the ballot has now; the receipt has the weight from when it was
 *     cast
 */
public record CurrentBallot(
        int revision,
        String choice,
        @Nullable String reasonHash,
        BigInteger weight,
        Instant castAt,
        String receipt) {

    public static CurrentBallot of(Receipt receipt) {
        return new CurrentBallot(
                receipt.revision(),
                receipt.choice(),
                receipt.reasonHash(),
                receipt.weight(),
                receipt.castAt(),
                receipt.canonical());
    }

    public CurrentBallot withWeight(BigInteger newWeight) {
        return new CurrentBallot(revision, choice, reasonHash, newWeight, castAt, receipt);
    }

    /** The proxy holder who has cast it; null if it is the voter's own. */
    public @Nullable UUID holderId() {
        return HolderBallot.holderIn(receipt);
    }

    /** Whether a new ballot has the same choice, reason and sender as this one. */
    public boolean hasSameContentAs(SubmittedBallot cast) {
        return choice.equals(cast.choice())
                && Objects.equals(reasonHash, cast.reasonHash())
                && Objects.equals(holderId(), cast.holderId());
    }
}
