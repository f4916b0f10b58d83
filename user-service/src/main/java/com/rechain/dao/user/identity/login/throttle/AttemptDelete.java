package com.rechain.dao.user.identity.login.throttle;

import java.util.OptionalLong;

/** Deletes one rate-limited attempt from a Redis key, or all if {@code attempt} is empty. */
record AttemptDelete(String key, OptionalLong attempt) {
    static AttemptDelete one(String key, long attempt) {
        return new AttemptDelete(key, OptionalLong.of(attempt));
    }

    static AttemptDelete all(String key) {
        return new AttemptDelete(key, OptionalLong.empty());
    }
}
