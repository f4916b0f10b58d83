package com.rechain.dao.perf.check.reconcile;

import org.jspecify.annotations.Nullable;

/**
 * A ballot that a voter tried to cast, with the final response.
 *
 * @param key its idempotency key; also sent as the ballot's reason, to link the stored ballot to
 *     its request
 * @param status the HTTP status; 0 if there was no response
 * @param receipt null unless the ballot was acknowledged
 */
public record BallotAttempt(
        String voter, String key, int choice, int status, @Nullable String receipt) {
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
