package com.rechain.dao.tally.outcome;

import com.rechain.dao.tally.ballot.Count;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/**
 * The size of a vote's electorate, with optional adjustments: attendance, proxy ballots and
 * withdrawn candidates. Create an {@link Eligible}, and add these with the {@code with…} methods.
 */
public sealed interface Eligibility permits Eligible, AdjustedEligibility {
    /** The weight of all voters together. */
    BigInteger weight();

    long voters();

    /** How many of the voters have no ballot, but a delegate who has cast some of their weight. */
    long represented();

    /**
     * The number of ballots cast by proxy holders without a vote of their own. They are not among
     * the voters, and no quorum of members counts them.
     */
    default long proxyBallots() {
        return 0;
    }

    /** The candidates of an election who can no longer be elected, counted from 1. */
    default List<Integer> withdrawn() {
        return List.of();
    }

    /** A meeting's attendance. If empty, rules that count attendance use the ballots. */
    default Optional<Present> attendance() {
        return Optional.empty();
    }

    default Eligibility withAttendance(Present present) {
        return new AdjustedEligibility(
                weight(),
                voters(),
                represented(),
                proxyBallots(),
                withdrawn(),
                Optional.of(present));
    }

    default Eligibility withRepresented(long number) {
        return new AdjustedEligibility(
                weight(), voters(), number, proxyBallots(), withdrawn(), attendance());
    }

    default Eligibility withProxyBallots(long number) {
        return new AdjustedEligibility(
                weight(), voters(), represented(), number, withdrawn(), attendance());
    }

    default Eligibility withWithdrawn(List<Integer> candidates) {
        return new AdjustedEligibility(
                weight(), voters(), represented(), proxyBallots(), candidates, attendance());
    }

    /** The number of voters who cast one of these ballots, excluding proxy ballots. */
    default long present(Count cast) {
        // A live tally reads the two numbers separately, so they can disagree.
        return Math.max(0, cast.ballots() - proxyBallots());
    }
}
