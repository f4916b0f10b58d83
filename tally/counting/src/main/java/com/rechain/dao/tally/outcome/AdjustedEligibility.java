package com.rechain.dao.tally.outcome;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/**
 * An {@link Eligibility} with proxy ballots, withdrawals or attendance. It is not public, so it can
 * gain components.
 */
record AdjustedEligibility(
        BigInteger weight,
        long voters,
        long represented,
        long proxyBallots,
        List<Integer> withdrawn,
        Optional<Present> attendance)
        implements Eligibility {

    AdjustedEligibility {
        withdrawn = withdrawn.stream().distinct().sorted().toList();
    }
}
