package com.rechain.dao.user.identity.passkey.verification;

import com.rechain.dao.user.identity.passkey.browser.CredentialDescriptor;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A stored passkey.
 *
 * @param credential the attested credential data of WebAuthn: authenticator model, id and public
 *     key
 * @param transports how browsers reach the authenticator, such as {@code usb}
 * @param signCount the authenticator's counter at the last use; 0 if it does not count
 * @param backupEligible whether the passkey can be synced to other devices
 * @param backedUp whether the passkey is synced
 */
@SuppressWarnings("ArrayRecordComponent") // callers must not modify the arrays
public record Passkey(
        UUID id,
        UUID accountId,
        String name,
        byte[] credentialId,
        byte[] credential,
        List<String> transports,
        long signCount,
        boolean backupEligible,
        boolean backedUp,
        Instant createdAt,
        @Nullable Instant lastUsedAt) {
    public CredentialDescriptor descriptor() {
        return CredentialDescriptor.of(credentialId, transports);
    }
}
