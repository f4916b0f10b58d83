package com.rechain.dao.tally.outcome;

import org.jspecify.annotations.Nullable;

/**
 * A vote's {@link Decision}, plus whether it was made without decrypting the totals.
 *
 * @param sealed why the totals of a secret vote were never decrypted, so that all scores are zero;
 *     null if they are known
 */
public record Ruling(Decision decision, @Nullable Sealed sealed) {

    /** Why totals stay encrypted. */
    public enum Sealed {
        /** The quorum is missed, whatever the ballots say. */
        QUORUM,
        /** There are fewer ballots than the rules need to keep them secret. */
        FEW_BALLOTS
    }

    /** A decision from known totals. */
    public static Ruling counted(Decision decision) {
        return new Ruling(decision, null);
    }

    public Verdict verdict() {
        return decision.verdict();
    }
}
