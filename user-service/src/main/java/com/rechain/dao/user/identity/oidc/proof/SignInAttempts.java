package com.rechain.dao.user.identity.oidc.proof;

import com.rechain.dao.platform.encoding.Base64Url;
import com.rechain.dao.platform.security.RandomBytes;
import com.rechain.dao.user.identity.oidc.provider.SignInAttempt;
import com.rechain.dao.user.identity.password.HmacSha256;
import com.rechain.dao.user.identity.token.TokenConfig;
import jakarta.inject.Singleton;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Begins OpenID Connect sign-in attempts, and recognizes them when the browser returns. The browser
 * keeps a random ticket in a cookie. State, nonce and PKCE verifier are HMACs of the ticket, with a
 * key that all instances share. So nothing is stored, and a state is useless in another browser.
 */
@Singleton
class SignInAttempts {
    /** How long a person has to sign in at the provider. */
    static final Duration VALID_FOR = Duration.ofMinutes(10);

    private static final String PURPOSE = "sign-in attempts ";
    private static final int RANDOM_BYTES = 32;
    private static final int TICKET_BYTES = RANDOM_BYTES + Long.BYTES;
    private static final Pattern TICKET = Pattern.compile("[A-Za-z0-9_-]{54}");

    private final HmacSha256 hmac;
    private final Clock clock;

    SignInAttempts(TokenConfig tokens, Clock clock) {
        hmac = HmacSha256.withKey(PURPOSE + tokens.keyEncryptionKey());
        this.clock = clock;
    }

    SignInAttempt begin() {
        byte[] bytes = RandomBytes.next(RANDOM_BYTES);
        long expiresAtSeconds = clock.instant().plus(VALID_FOR).getEpochSecond();
        return of(ByteBuffer.allocate(TICKET_BYTES).put(bytes).putLong(expiresAtSeconds).array());
    }

    /** The attempt with this ticket, if {@code state} belongs to it and it has not expired. */
    Optional<SignInAttempt> find(String ticket, String state) {
        if (!TICKET.matcher(ticket).matches()) {
            return Optional.empty();
        }
        SignInAttempt attempt = of(Base64.getUrlDecoder().decode(ticket));
        boolean same =
                MessageDigest.isEqual(
                        attempt.state().getBytes(StandardCharsets.UTF_8),
                        state.getBytes(StandardCharsets.UTF_8));
        return same && clock.instant().isBefore(attempt.expiresAt())
                ? Optional.of(attempt)
                : Optional.empty();
    }

    private SignInAttempt of(byte[] ticket) {
        return new SignInAttempt(
                Base64Url.encode(ticket),
                deriveFromTicket("state", ticket),
                deriveFromTicket("nonce", ticket),
                deriveFromTicket("verifier", ticket),
                Instant.ofEpochSecond(ByteBuffer.wrap(ticket).getLong(RANDOM_BYTES)));
    }

    private String deriveFromTicket(String name, byte[] ticket) {
        byte[] purpose = name.getBytes(StandardCharsets.US_ASCII);
        return Base64Url.encode(
                hmac.of(
                        ByteBuffer.allocate(ticket.length + purpose.length)
                                .put(ticket)
                                .put(purpose)
                                .array()));
    }
}
