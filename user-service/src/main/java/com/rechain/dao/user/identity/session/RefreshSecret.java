package com.rechain.dao.user.identity.session;

import com.rechain.dao.platform.encoding.Base64Url;
import com.rechain.dao.platform.security.RandomBytes;
import com.rechain.dao.tally.json.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;

/** The text of a refresh token: 256 random bits. */
public record RefreshSecret(String text) {
    private static final Pattern FORM = Pattern.compile("[A-Za-z0-9_-]{43}");
    private static final int RANDOM_BYTES = 32;

    static RefreshSecret make() {
        byte[] bytes = RandomBytes.next(RANDOM_BYTES);
        return new RefreshSecret(Base64Url.encode(bytes));
    }

    /** The token in {@code text}; empty if the text does not have the form of one. */
    public static Optional<RefreshSecret> parse(String text) {
        return FORM.matcher(text).matches()
                ? Optional.of(new RefreshSecret(text))
                : Optional.empty();
    }

    /**
     * The SHA-256 hash that is stored. A fast hash is enough, as 256 random bits cannot be guessed.
     */
    byte[] hash() {
        return Sha256.of(text.getBytes(StandardCharsets.US_ASCII));
    }

    /** Leaves the token out, so that no log has it. */
    @Override
    public String toString() {
        return "RefreshSecret[…]";
    }
}
