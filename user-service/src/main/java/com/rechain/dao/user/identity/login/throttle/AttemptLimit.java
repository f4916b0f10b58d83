package com.rechain.dao.user.identity.login.throttle;

/** A rate limit: the key that attempts are counted under, and the maximum per window. */
record AttemptLimit(String key, int limit) {}
