package com.rechain.dao.tally.api;

import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.outcome.Eligible;
import com.rechain.dao.tally.outcome.Present;
import java.math.BigInteger;
import java.util.stream.IntStream;

/** The voters who could have voted, and the candidates who have withdrawn. Immutable. */
public final class Electorate {
    final Eligibility eligibility;

    private Electorate(Eligibility eligibility) {
        this.eligibility = eligibility;
    }

    /** An electorate in which each voter has the weight 1. */
    public static Electorate of(long voters) {
        return builder(voters, BigInteger.valueOf(voters)).build();
    }

    /** Starts with the number of voters and their total weight. */
    public static Builder builder(long voters, BigInteger weight) {
        return new Builder(new Eligible(weight, voters));
    }

    /** Adds the facts that only some votes need. {@link BallotBox#result} checks the numbers. */
    public static final class Builder {
        private Eligibility eligibility;

        private Builder(Eligibility eligibility) {
            this.eligibility = eligibility;
        }

        /** The voters who attend a meeting in person or by proxy, and their weight. */
        public Builder attendance(long voters, BigInteger weight) {
            eligibility = eligibility.withAttendance(new Present(voters, weight));
            return this;
        }

        /** The number of voters without a ballot whose weight a delegate has cast. */
        public Builder represented(long voters) {
            eligibility = eligibility.withRepresented(voters);
            return this;
        }

        /** The number of ballots cast by proxy holders who are not voters themselves. */
        public Builder proxyBallots(long ballots) {
            eligibility = eligibility.withProxyBallots(ballots);
            return this;
        }

        /** The candidates who cannot be elected. Ballots that name them stay valid. */
        public Builder withdrawn(int... candidates) {
            eligibility = eligibility.withWithdrawn(IntStream.of(candidates).boxed().toList());
            return this;
        }

        public Electorate build() {
            return new Electorate(eligibility);
        }
    }
}
