package com.rechain.dao.user.identity.login.throttle;

import com.rechain.dao.tally.json.Sha256;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** A rate limit: the key that attempts are counted under, and the maximum per window. */
record AttemptLimit(String key, int limit) {
    /** Hashes a part of a key, to keep email and IP addresses out of Redis. */
    static String hash(String text) {
        return Sha256.hex(text).substring(0, 32);
    }

    /** How long the caller has to wait; empty if each count is within its limit. */
    static Optional<Duration> delay(List<AttemptLimit> limits, List<AttemptCount> counts) {
        return IntStream.range(0, limits.size())
                .filter(i -> counts.get(i).attempts() > limits.get(i).limit())
                .mapToObj(i -> counts.get(i).untilWindowEnd())
                .max(Comparator.naturalOrder());
    }
}
