package com.rechain.dao.user.identity.registration;

import com.rechain.dao.user.identity.password.HmacSha256;
import com.rechain.dao.user.identity.token.TokenConfig;
import jakarta.inject.Singleton;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * Fingerprints a registration for idempotency, without storing anything that helps to guess the
 * password. The idempotency table stores a fast hash of each request, so the password is first
 * hashed with a key that is not in the database.
 */
@Singleton
public class PasswordFingerprint {

    private static final String PURPOSE = "registration fingerprint ";

    private final HmacSha256 hmac;

    PasswordFingerprint(TokenConfig config) {
        hmac = HmacSha256.withKey(PURPOSE + config.keyEncryptionKey());
    }

    /** The values that two requests are compared by. */
    List<String> of(RegisterRequest request) {
        List<String> values = new ArrayList<>();
        values.add(request.email());
        values.add(request.handle());
        values.add(request.displayName());
        values.add(
                HexFormat.of()
                        .formatHex(hmac.of(request.password().getBytes(StandardCharsets.UTF_8))));
        // Omit a null locale, so that the previous release computes the same fingerprint.
        if (request.locale() != null) {
            values.add(request.locale());
        }
        return List.copyOf(values);
    }
}
