package com.rechain.dao.tally.ballot;

import com.rechain.dao.tally.exact.Rational;
import java.math.BigInteger;
import java.util.List;

/**
 * The totals of a vote. Some voting systems need nothing else, and a secret vote decrypts nothing
 * else.
 *
 * @param options the score of each option, in their order
 * @param blank the weight of the ballots that name no option
 * @param cast the number and total weight of all ballots
 */
public record Sums(List<BigInteger> options, BigInteger blank, Count cast) {
    public Sums {
        options = List.copyOf(options);
    }

    public List<Rational> scores() {
        return options.stream().map(Rational::of).toList();
    }
}
