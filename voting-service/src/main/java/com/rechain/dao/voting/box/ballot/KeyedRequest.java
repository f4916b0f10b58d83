package com.rechain.dao.voting.box.ballot;

import java.util.UUID;

/**
 * A request with an idempotency key.
 *
 * @param requestHash the SHA-256 of the request's content, in hexadecimal
 */
public record KeyedRequest(UUID proposalId, UUID voterId, String key, String requestHash) {

    /** An idempotency key is unique within its proposal and voter. */
    public record ScopedKey(UUID proposalId, UUID voterId, String key) {}

    public ScopedKey scopedKey() {
        return new ScopedKey(proposalId, voterId, key);
    }
}
