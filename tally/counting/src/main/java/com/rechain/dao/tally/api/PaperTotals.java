package com.rechain.dao.tally.api;

import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.ballot.Sums;
import java.math.BigInteger;
import java.util.List;

/** The totals of ballots that tellers have counted on paper or by a show of hands. Immutable. */
public final class PaperTotals {
    final Sums sums;

    private PaperTotals(Sums sums) {
        this.sums = sums;
    }

    /**
     * Creates the totals. {@link BallotBox#result} validates them.
     *
     * @param weight the weight of all these ballots, including the blank ones
     * @param totals the weight, or the points, of each option
     * @param blank the weight of the blank and spoiled ballots
     */
    public static PaperTotals of(
            long ballots, BigInteger weight, List<BigInteger> totals, BigInteger blank) {
        return new PaperTotals(new Sums(totals, blank, new Count(weight, ballots)));
    }
}
