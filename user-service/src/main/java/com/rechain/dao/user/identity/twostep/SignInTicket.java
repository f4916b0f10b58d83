package com.rechain.dao.user.identity.twostep;

import com.rechain.dao.platform.encoding.Base64Url;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.user.identity.secondfactor.proof.OneTimeTokens;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * Proof that a client has sent the right password for an account.
 *
 * @param token works once, and for this account and password only
 */
@SuppressWarnings("ArrayRecordComponent") // callers must not modify the array
record SignInTicket(UUID accountId, byte[] token) {
    private static final Pattern FORM = Pattern.compile("[A-Za-z0-9_-]{75}");
    private static final int ID_LENGTH = 16;

    /** The ticket in {@code text}; empty if the text does not have the form of one. */
    static Optional<SignInTicket> parse(String text) {
        if (!FORM.matcher(text).matches()) {
            return Optional.empty();
        }
        byte[] bytes = Base64.getUrlDecoder().decode(text);
        return Optional.of(
                new SignInTicket(
                        Ids.fromBytes(Arrays.copyOf(bytes, ID_LENGTH)),
                        Arrays.copyOfRange(bytes, ID_LENGTH, bytes.length)));
    }

    /** The ticket as a challenge for passkeys. */
    byte[] bytes() {
        return ByteBuffer.allocate(ID_LENGTH + OneTimeTokens.LENGTH)
                .put(Ids.toBytes(accountId))
                .put(token)
                .array();
    }

    String text() {
        return Base64Url.encode(bytes());
    }

    /** Leaves the token out, so that no log has it. */
    @Override
    public String toString() {
        return "SignInTicket[" + accountId + "]";
    }
}
