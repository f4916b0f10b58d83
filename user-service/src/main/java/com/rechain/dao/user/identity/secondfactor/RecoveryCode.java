package com.rechain.dao.user.identity.secondfactor;

import java.security.SecureRandom;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A recovery code: its number from 0 to 9, and nine random characters. People copy it from paper,
 * so the letters o, i and l are read as the digits 0 and 1.
 *
 * @param text ten characters without a hyphen
 */
record RecoveryCode(String text) {
    /** How many codes a person gets. */
    static final int COUNT = 10;

    private static final SecureRandom RANDOM = new SecureRandom();
    private static final String ALPHABET = "0123456789abcdefghjkmnpqrstvwxyz";
    private static final Pattern FORM = Pattern.compile("[0-9][" + ALPHABET + "]{9}");
    private static final int HALF_LENGTH = 5;

    static RecoveryCode make(int number) {
        return new RecoveryCode(
                number
                        + RANDOM.ints(2 * HALF_LENGTH - 1, 0, ALPHABET.length())
                                .mapToObj(i -> String.valueOf(ALPHABET.charAt(i)))
                                .collect(Collectors.joining()));
    }

    /** The code in {@code typed}; empty if the text does not have the form of one. */
    static Optional<RecoveryCode> parse(String typed) {
        String text =
                typed.toLowerCase(Locale.ROOT)
                        .replaceAll("[\\s-]", "")
                        .replace('o', '0')
                        .replace('i', '1')
                        .replace('l', '1');
        return FORM.matcher(text).matches()
                ? Optional.of(new RecoveryCode(text))
                : Optional.empty();
    }

    int number() {
        return Character.digit(text.charAt(0), 10);
    }

    /** The code as people see it, such as {@code 3k7m2-q9x4t}. */
    String shown() {
        return text.substring(0, HALF_LENGTH) + "-" + text.substring(HALF_LENGTH);
    }

    /** Leaves the code out, so that no log has it. */
    @Override
    public String toString() {
        return "RecoveryCode[…]";
    }
}
