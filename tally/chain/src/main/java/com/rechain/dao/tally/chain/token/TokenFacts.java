package com.rechain.dao.tally.chain.token;

import java.math.BigInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An ERC-20 token's metadata. Name and symbol are untrusted text, and can be empty.
 *
 * @param delegates whether the token has a function {@code delegates(address)} that returns one
 *     address
 */
public record TokenFacts(
        String name, String symbol, int decimals, BigInteger totalSupply, boolean delegates) {

    public static final int LONGEST_NAME = 64;
    public static final int LONGEST_SYMBOL = 16;

    private static final Pattern INVISIBLE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");

    public TokenFacts {
        name = printable(name, LONGEST_NAME);
        symbol = printable(symbol, LONGEST_SYMBOL);
    }

    private static String printable(String text, int longest) {
        return INVISIBLE
                .matcher(text)
                .replaceAll("")
                .strip()
                .codePoints()
                .limit(longest)
                .mapToObj(Character::toString)
                .collect(Collectors.joining());
    }
}
