package com.rechain.dao.user.identity.link;

import com.rechain.dao.platform.encoding.Base64Url;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.runtime.InternalConfig;
import com.rechain.dao.platform.security.RandomBytes;
import com.rechain.dao.user.identity.password.HmacSha256;
import jakarta.inject.Singleton;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * Computes the token in a mail link: the link's id and 16 bytes of its HMAC, in base64url. The
 * token is deterministic, so nothing secret needs to be stored or sent in events.
 */
@Singleton
public class LinkTokens {
    private static final String PURPOSE = "links in mails ";
    private static final int HALF_TOKEN_BYTES = 16;
    private static final int CODE_COUNT = 100_000_000;
    private static final byte[] NO_SUBJECT = {};
    private static final Pattern TOKEN_PATTERN = Pattern.compile("[A-Za-z0-9_-]{43}");

    private final HmacSha256 hmac;

    LinkTokens(LinkConfig config, InternalConfig internal) {
        String secret =
                config.secret()
                        .filter(text -> !text.isBlank())
                        .or(() -> internal.secret().filter(text -> !text.isBlank()))
                        // No secret means no mail is sent; a random key keeps tokens unguessable.
                        .orElseGet(LinkTokens::randomSecret);
        hmac = HmacSha256.withKey(PURPOSE + secret);
    }

    String tokenFor(UUID linkId) {
        return token(linkId, NO_SUBJECT);
    }

    /** A token that is valid only together with the id of {@code subject}, such as a proposal. */
    public String tokenFor(UUID linkId, UUID subject) {
        return token(linkId, Ids.toBytes(subject));
    }

    /** The link id in {@code token}; empty if its HMAC is wrong. */
    Optional<UUID> read(String token) {
        return linkId(token, NO_SUBJECT);
    }

    /** The link id in {@code token}; empty if its HMAC is wrong for {@code subject}. */
    public Optional<UUID> read(String token, UUID subject) {
        return linkId(token, Ids.toBytes(subject));
    }

    /** An eight-digit code that can be typed on another device instead of opening the link. */
    String code(UUID linkId) {
        long number = ByteBuffer.wrap(signature(linkId, bytes("code"))).getLong();
        return String.format(Locale.ROOT, "%08d", Math.floorMod(number, CODE_COUNT));
    }

    boolean isCode(UUID linkId, String code) {
        return MessageDigest.isEqual(bytes(code(linkId)), bytes(code));
    }

    private String token(UUID linkId, byte[] subject) {
        byte[] token = Arrays.copyOf(Ids.toBytes(linkId), 2 * HALF_TOKEN_BYTES);
        System.arraycopy(signature(linkId, subject), 0, token, HALF_TOKEN_BYTES, HALF_TOKEN_BYTES);
        return Base64Url.encode(token);
    }

    private Optional<UUID> linkId(String token, byte[] subject) {
        if (!TOKEN_PATTERN.matcher(token).matches()) {
            return Optional.empty();
        }
        UUID id =
                Ids.fromBytes(
                        Arrays.copyOf(Base64.getUrlDecoder().decode(token), HALF_TOKEN_BYTES));
        return MessageDigest.isEqual(bytes(token(id, subject)), bytes(token))
                ? Optional.of(id)
                : Optional.empty();
    }

    private byte[] signature(UUID linkId, byte[] subject) {
        return hmac.of(
                ByteBuffer.allocate(HALF_TOKEN_BYTES + subject.length)
                        .put(Ids.toBytes(linkId))
                        .put(subject)
                        .array());
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private static String randomSecret() {
        return HexFormat.of().formatHex(RandomBytes.next(2 * HALF_TOKEN_BYTES));
    }
}
