package com.rechain.dao.tally.note;

import com.rechain.dao.tally.json.Sha256;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;

/**
 * The first half of a SHA-256, by which people compare a key or a group of trustees.
 *
 * @param digits 32 hexadecimal digits in lower case
 */
public record Fingerprint(String digits) {
    public static Fingerprint of(byte[] content) {
        return new Fingerprint(HexFormat.of().formatHex(Sha256.of(content), 0, 16));
    }

    /** Reads one as people type it: in either case, and with spaces or hyphens. */
    public static Optional<Fingerprint> parse(String typed) {
        return Optional.of(typed.replaceAll("[\\h\\v-]", "").toLowerCase(Locale.ROOT))
                .filter(digits -> digits.matches("[0-9a-f]{32}"))
                .map(Fingerprint::new);
    }

    /** The digits in groups of four. */
    @Override
    public String toString() {
        return digits.replaceAll("(.{4})(?=.)", "$1-");
    }
}
