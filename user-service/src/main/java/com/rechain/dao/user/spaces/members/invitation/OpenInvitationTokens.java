package com.rechain.dao.user.spaces.members.invitation;

import com.rechain.dao.platform.encoding.Base64Url;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.user.identity.password.HmacSha256;
import com.rechain.dao.user.identity.token.TokenConfig;
import jakarta.inject.Singleton;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * Computes the tokens of invitation links that anyone can use: the invitation's id and 16 bytes of
 * its HMAC, in base64url. So owners can copy a link again, and no token is stored.
 */
@Singleton
public class OpenInvitationTokens {
    private static final String PURPOSE = "open invitation links ";
    private static final int PART_BYTES = 16;
    private static final Pattern FORM = Pattern.compile("[A-Za-z0-9_-]{43}");

    private final HmacSha256 hmac;

    OpenInvitationTokens(TokenConfig config) {
        hmac = HmacSha256.withKey(PURPOSE + config.keyEncryptionKey());
    }

    public String token(UUID invitationId) {
        byte[] id = Ids.toBytes(invitationId);
        byte[] token = Arrays.copyOf(id, 2 * PART_BYTES);
        System.arraycopy(hmac.of(id), 0, token, PART_BYTES, PART_BYTES);
        return Base64Url.encode(token);
    }

    /** The id of the invitation with this link token; empty if its HMAC is wrong. */
    public Optional<UUID> read(String token) {
        if (!FORM.matcher(token).matches()) {
            return Optional.empty();
        }
        UUID id = Ids.fromBytes(Arrays.copyOf(Base64.getUrlDecoder().decode(token), PART_BYTES));
        return MessageDigest.isEqual(bytes(token(id)), bytes(token))
                ? Optional.of(id)
                : Optional.empty();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
