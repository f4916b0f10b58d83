package com.rechain.dao.user.spaces.meeting.link;

import com.rechain.dao.platform.encoding.Digests;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.text.Normalizer;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The voting code printed in a postal letter: 80 random bits in Crockford's Base32. */
record LetterCode(String symbols) {

    private static final String ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
    private static final int LENGTH = 16;
    private static final Pattern FORM = Pattern.compile("[" + ALPHABET + "]{" + LENGTH + "}");
    private static final SecureRandom RANDOM = new SecureRandom();

    static LetterCode random() {
        return new LetterCode(
                text(RANDOM.ints(LENGTH, 0, ALPHABET.length()).map(ALPHABET::charAt)));
    }

    /**
     * Parses a typed code. Ignores case, spaces and punctuation, accepts digits of any script, and
     * reads O as 0, I and L as 1, and U as V.
     */
    static Optional<LetterCode> parse(String typed) {
        String plain = Normalizer.normalize(typed, Normalizer.Form.NFKD).toUpperCase(Locale.ROOT);
        String symbols =
                text(
                        plain.codePoints()
                                .filter(Character::isLetterOrDigit)
                                .map(LetterCode::normalizeSymbol));
        return FORM.matcher(symbols).matches()
                ? Optional.of(new LetterCode(symbols))
                : Optional.empty();
    }

    /** The code in groups of four. */
    String printed() {
        return symbols.replaceAll("(.{4})(?=.)", "$1-");
    }

    byte[] hash() {
        return Digests.sha256().digest(symbols.getBytes(StandardCharsets.US_ASCII));
    }

    private static int normalizeSymbol(int typed) {
        return switch (typed) {
            case 'O' -> '0';
            case 'I', 'L' -> '1';
            case 'U' -> 'V';
            default -> Character.isDigit(typed) ? '0' + Character.digit(typed, 10) : typed;
        };
    }

    private static String text(IntStream codePoints) {
        return codePoints.mapToObj(Character::toString).collect(Collectors.joining());
    }

    /** Omits the code to keep it out of logs. */
    @Override
    public String toString() {
        return "LetterCode";
    }
}
