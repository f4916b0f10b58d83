package com.rechain.dao.user.spaces.imports.list.cell;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts fractions such as 1/4 and 3/10 to a common denominator. */
public final class Fractions {
    private static final Pattern FRACTION = Pattern.compile("(\\d{1,9}) ?/ ?([1-9]\\d{0,8})");

    private Fractions() {}

    /** Maps each cell to its new numerator. Empty unless the sum is 1, which catches typos. */
    public static Map<String, BigInteger> numerators(List<String> cells) {
        Map<String, MatchResult> fractions = new HashMap<>();
        BigInteger common = BigInteger.ONE;
        for (String cell : cells) {
            Matcher parts = FRACTION.matcher(cell);
            if (!parts.matches() || common.bitLength() > Long.SIZE) {
                return Map.of();
            }
            fractions.put(cell, parts.toMatchResult());
            BigInteger denominator = new BigInteger(parts.group(2));
            common = common.divide(common.gcd(denominator)).multiply(denominator);
        }
        Map<String, BigInteger> numerators = new HashMap<>();
        for (MatchResult parts : fractions.values()) {
            BigInteger factor = common.divide(new BigInteger(parts.group(2)));
            numerators.put(parts.group(), new BigInteger(parts.group(1)).multiply(factor));
        }
        BigInteger sum =
                cells.stream().map(numerators::get).reduce(BigInteger.ZERO, BigInteger::add);
        return sum.equals(common) ? numerators : Map.of();
    }
}
