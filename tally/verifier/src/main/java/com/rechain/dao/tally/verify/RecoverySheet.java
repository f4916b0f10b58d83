package com.rechain.dao.tally.verify;

import com.rechain.dao.tally.secret.group.Base58;
import com.rechain.dao.tally.secret.trustee.TrusteeSeed;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the file that a trustee of secret votes has saved: the secret code, and what the device
 * knew at that time. {@code docs/formats/secret-ballots.md} describes both.
 *
 * @param facts in the format of {@link TrusteeStateFile}
 */
record RecoverySheet(TrusteeSeed seed, List<String> facts) {
    private static final String DIGITS = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
    private static final Pattern LINK =
            Pattern.compile("/trustee#([0-9A-Z]{26})((?:[.][gko][0-9a-f]+)*+)");

    static RecoverySheet read(String file) throws CannotVerifyException {
        String text = VerifyOptions.readTextFile(file);
        Matcher link = LINK.matcher(text);
        boolean hasLink = link.find();
        List<String> facts =
                hasLink
                        ? Pattern.compile("[.]").splitAsStream(link.group(2)).skip(1).toList()
                        : List.of();
        return (hasLink ? link.group(1) : text)
                .lines()
                .flatMap(line -> seedIn(line.replaceAll("[\\h-]", "")).stream())
                .findFirst()
                .map(seed -> new RecoverySheet(new TrusteeSeed(seed), facts))
                .orElseThrow(() ->
                        new CannotVerifyException(
                                file
                                        + " has no line with a trustee's code, which has 26 letters and digits, or 22 on older sheets."));
    }

    /** Parses a code: the seed in Base58, or as 26 characters of Crockford's Base32. */
    private static Optional<String> seedIn(String line) {
        if (Base58.isWhole(line)) {
            return Optional.of(line);
        }
        String code = line.toUpperCase(Locale.ROOT).replaceAll("[IL]", "1").replace('O', '0');
        if (!code.matches("[0-9A-E][" + DIGITS + "]{25}")) {
            return Optional.empty();
        }
        BigInteger number = BigInteger.ZERO;
        for (int at = 0; at < code.length(); at++) {
            number = number.shiftLeft(5).or(BigInteger.valueOf(DIGITS.indexOf(code.charAt(at))));
        }
        return Optional.of(Base58.of(number));
    }
}
