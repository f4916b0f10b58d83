package com.rechain.dao.user.identity.passkey.verification;

import java.util.UUID;

/**
 * A passkey whose signature of a challenge was verified, so its user can sign in.
 *
 * @param signCount the authenticator's new counter
 * @param backedUp whether the passkey is now synced to other devices
 */
public record VerifiedPasskey(UUID passkeyId, UUID accountId, long signCount, boolean backedUp) {}
