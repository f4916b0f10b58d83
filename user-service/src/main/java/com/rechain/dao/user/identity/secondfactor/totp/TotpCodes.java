package com.rechain.dao.user.identity.secondfactor.totp;

import com.eatthepath.otp.HmacOneTimePasswordGenerator;
import java.nio.charset.StandardCharsets;
import java.security.InvalidKeyException;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import javax.crypto.spec.SecretKeySpec;

/**
 * Decides whether a code of an authenticator app is right. The clock of the app may be off by one
 * step of 30 seconds.
 */
final class TotpCodes {
    private static final long STEP_SECONDS = 30;
    private static final HmacOneTimePasswordGenerator CODES = new HmacOneTimePasswordGenerator(6);

    private TotpCodes() {}

    /**
     * Finds the time step whose code is {@code typed}.
     *
     * @param lastStep the step of the last accepted code: codes up to it are refused
     * @return empty if the code is wrong, too old or used
     */
    static OptionalLong match(TotpSecret secret, String typed, Instant now, long lastStep) {
        byte[] code = digits(typed);
        long currentStep = now.getEpochSecond() / STEP_SECONDS;
        return LongStream.rangeClosed(currentStep - 1, currentStep + 1)
                .filter(step -> step > lastStep)
                .filter(step -> MessageDigest.isEqual(code(secret, step), code))
                .findFirst();
    }

    /** Whether {@code typed} is the code of this step, however long ago that was. */
    static boolean isCodeOfStep(TotpSecret secret, long step, String typed) {
        return MessageDigest.isEqual(code(secret, step), digits(typed));
    }

    private static byte[] digits(String typed) {
        return typed.replaceAll("\\s", "").getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] code(TotpSecret secret, long step) {
        try {
            int code =
                    CODES.generateOneTimePassword(
                            new SecretKeySpec(secret.bytes(), CODES.getAlgorithm()), step);
            return String.format(Locale.ROOT, "%06d", code).getBytes(StandardCharsets.UTF_8);
        } catch (InvalidKeyException e) {
            throw new IllegalStateException("Failed to compute a one-time code", e);
        }
    }
}
