package com.rechain.dao.user.identity.secondfactor.totp;

import com.rechain.dao.platform.security.RandomBytes;
import java.math.BigInteger;
import java.util.stream.Collectors;

/** The secret that an authenticator app and the platform share: 160 random bits. */
@SuppressWarnings("ArrayRecordComponent") // callers must not modify the array
record TotpSecret(byte[] bytes) {
    private static final int SECRET_BYTES = 20;
    private static final int RADIX = 32;
    private static final int DIGITS = SECRET_BYTES * Byte.SIZE / 5;
    private static final String BASE_32 = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";

    static TotpSecret make() {
        return new TotpSecret(RandomBytes.next(SECRET_BYTES));
    }

    /** The secret in Base32 (RFC 4648), as people type it into an app. */
    String base32() {
        String digits = new BigInteger(1, bytes).toString(RADIX);
        return ("0".repeat(DIGITS - digits.length()) + digits)
                .chars()
                .mapToObj(digit -> String.valueOf(BASE_32.charAt(Character.digit(digit, RADIX))))
                .collect(Collectors.joining());
    }

    /**
     * The {@code otpauth} URI that apps read from a QR code.
     *
     * @param issuer the host of the platform, which the app shows beside the handle
     */
    String uri(String issuer, String handle) {
        return "otpauth://totp/%1$s:%2$s?secret=%3$s&issuer=%1$s&algorithm=SHA1&digits=6&period=30"
                .formatted(issuer, handle, base32());
    }

    /** Leaves the secret out, so that no log has it. */
    @Override
    public String toString() {
        return "TotpSecret[…]";
    }
}
