package com.rechain.dao.user.identity.token;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The next steps in rotating the keys that sign access tokens: a pure function of the time and the
 * existing keys.
 *
 * @param nextActivatesAt when the key to create now begins to sign; empty if no new key is due
 * @param retired the ids of the keys to delete: revoked ones, and those whose last token has
 *     expired
 */
record RotationPlan(Optional<Instant> nextActivatesAt, List<String> retired) {
    // Covers the clock skew that verifiers allow, so that a key is deleted only when no verifier
    // still accepts its tokens.
    private static final Duration MARGIN = Duration.ofMinutes(2);

    static RotationPlan at(Instant now, List<KeyTimes> keys, TokenConfig config) {
        List<KeyTimes> trusted = trusted(keys);
        return new RotationPlan(
                nextActivation(now, trusted, config), retired(now, keys, trusted, config));
    }

    /** The key that signs at {@code now}: the active key that was activated last. */
    static Optional<KeyTimes> signer(Instant now, List<KeyTimes> keys) {
        return trusted(keys).stream()
                .filter(key -> key.isActiveAt(now))
                .reduce((_, later) -> later);
    }

    private static List<KeyTimes> trusted(List<KeyTimes> keys) {
        return keys.stream()
                .filter(KeyTimes::isTrusted)
                .sorted(Comparator.comparing(KeyTimes::activatesAt).thenComparing(KeyTimes::kid))
                .toList();
    }

    private static Optional<Instant> nextActivation(
            Instant now, List<KeyTimes> trusted, TokenConfig config) {
        if (signer(now, trusted).isEmpty()) {
            return Optional.of(now);
        }
        Instant due = trusted.getLast().activatesAt().plus(config.rotationPeriod());
        Instant soonest = now.plus(config.prepublish());
        return due.isAfter(soonest) ? Optional.empty() : Optional.of(soonest);
    }

    private static List<String> retired(
            Instant now, List<KeyTimes> keys, List<KeyTimes> trusted, TokenConfig config) {
        List<String> retired = new ArrayList<>();
        keys.stream().filter(key -> !key.isTrusted()).map(KeyTimes::kid).forEach(retired::add);
        for (int i = 0; i + 1 < trusted.size(); i++) {
            Instant lastSigned = trusted.get(i + 1).activatesAt();
            if (lastSigned.plus(config.lifetime()).plus(MARGIN).isBefore(now)) {
                retired.add(trusted.get(i).kid());
            }
        }
        return List.copyOf(retired);
    }
}
