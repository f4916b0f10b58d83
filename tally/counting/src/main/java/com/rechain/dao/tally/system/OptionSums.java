package com.rechain.dao.tally.system;

import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.ballot.Sums;
import com.rechain.dao.tally.exact.Rational;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;

/** A sum for each option, counted from 1. */
final class OptionSums {

    private final BigInteger[] sums;

    OptionSums(int options) {
        sums = new BigInteger[options];
        Arrays.fill(sums, BigInteger.ZERO);
    }

    void add(int option, BigInteger more) {
        sums[option - 1] = sums[option - 1].add(more);
    }

    void add(int option, BigInteger weight, long multiplier) {
        add(option, weight.multiply(BigInteger.valueOf(multiplier)));
    }

    Sums toSums(Count cast, BigInteger blank) {
        return new Sums(List.of(sums), blank, cast);
    }

    List<Rational> scores() {
        return scores(BigInteger.ONE);
    }

    List<Rational> scores(BigInteger denominator) {
        return Arrays.stream(sums).map(sum -> Rational.of(sum, denominator)).toList();
    }
}
