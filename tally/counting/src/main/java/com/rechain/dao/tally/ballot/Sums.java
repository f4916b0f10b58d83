package com.rechain.dao.tally.ballot;

import com.rechain.dao.tally.exact.Rational;
import java.math.BigInteger;
import java.util.List;

/**
 * All that some voting systems need to know of the ballots, and all that a secret vote decrypts.
 *
 * @param options the score of each option, in their order
 * @param blank the weight of the ballots that name no option
 * @param cast all ballots together
 */
public record Sums(List<BigInteger> options, BigInteger blank, Count cast) {
    public Sums {
        options = List.copyOf(options);
    }

    public List<Rational> scores() {
        return options.stream().map(Rational::of).toList();
    }
}
