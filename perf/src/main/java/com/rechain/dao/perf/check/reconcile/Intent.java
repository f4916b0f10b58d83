package com.rechain.dao.perf.check.reconcile;

import org.jspecify.annotations.Nullable;

/**
 * A ballot that a voter wanted to cast, with its final answer.
 *
 * @param key its idempotency key. It is also sent as the reason, so that a stored ballot tells its
 *     request
 * @param status 0 if there was no response
 * @param receipt null unless it was acknowledged
 */
public record Intent(String voter, String key, int choice, int status, @Nullable String receipt) {
    public boolean acknowledged() {
        return status / 100 == 2;
    }

    public boolean refused() {
        return status / 100 == 4;
    }

    public boolean unknown() {
        return !acknowledged() && !refused();
    }
}
