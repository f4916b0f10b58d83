package com.rechain.dao.user.identity.login.throttle;

import java.util.OptionalLong;

/** A Redis delete of one attempt, or of all attempts, under a key. */
record AttemptDelete(String key, OptionalLong attempt) {
    static AttemptDelete one(String key, long attempt) {
        return new AttemptDelete(key, OptionalLong.of(attempt));
    }

    static AttemptDelete all(String key) {
        return new AttemptDelete(key, OptionalLong.empty());
    }
}
