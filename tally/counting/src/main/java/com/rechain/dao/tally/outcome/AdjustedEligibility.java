package com.rechain.dao.tally.outcome;

import java.math.BigInteger;
import java.util.List;

/** An electorate with proxies or withdrawals. It is not public, so it can gain components. */
record AdjustedEligibility(
        BigInteger weight,
        long voters,
        long represented,
        long proxyBallots,
        List<Integer> withdrawn)
        implements Eligibility {

    AdjustedEligibility {
        withdrawn = withdrawn.stream().distinct().sorted().toList();
    }
}
