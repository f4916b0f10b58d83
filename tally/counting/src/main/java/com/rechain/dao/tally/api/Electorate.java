package com.rechain.dao.tally.api;

import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.outcome.Eligible;
import com.rechain.dao.tally.outcome.Present;
import java.math.BigInteger;
import java.util.stream.IntStream;

/** The eligible voters' number and weight, and any withdrawn candidates. Immutable. */
public final class Electorate {
    final Eligibility eligibility;

    private Electorate(Eligibility eligibility) {
        this.eligibility = eligibility;
    }

    /** Creates an electorate in which each voter has a weight of 1. */
    public static Electorate of(long voters) {
        return builder(voters, BigInteger.valueOf(voters)).build();
    }

    /** Starts with the number of voters and their total weight. */
    public static Builder builder(long voters, BigInteger weight) {
        return new Builder(new Eligible(weight, voters));
    }

    /** Sets the facts that only some votes need. {@link BallotBox#result} validates them. */
    public static final class Builder {
        private Eligibility eligibility;

        private Builder(Eligibility eligibility) {
            this.eligibility = eligibility;
        }

        /** Sets how many voters attend a meeting in person or by proxy, and their weight. */
        public Builder attendance(long voters, BigInteger weight) {
            eligibility = eligibility.withAttendance(new Present(voters, weight));
            return this;
        }

        /** Sets how many voters cast no ballot, but had weight cast for them by a delegate. */
        public Builder represented(long voters) {
            eligibility = eligibility.withRepresented(voters);
            return this;
        }

        /** Sets how many ballots were cast by proxy holders who are not voters themselves. */
        public Builder proxyBallots(long ballots) {
            eligibility = eligibility.withProxyBallots(ballots);
            return this;
        }

        /** Sets the option numbers of withdrawn candidates. Ballots that name them stay valid. */
        public Builder withdrawn(int... candidates) {
            eligibility = eligibility.withWithdrawn(IntStream.of(candidates).boxed().toList());
            return this;
        }

        public Electorate build() {
            return new Electorate(eligibility);
        }
    }
}
