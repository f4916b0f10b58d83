package com.rechain.dao.perf.seed.layout;

import com.rechain.dao.perf.cli.UsageException;
import java.time.Instant;

/**
 * The amount of data to seed.
 *
 * @param largest number of votes on the largest proposal
 * @param seed seed for all random choices
 * @param at the current time for the seeded data; the same values give the same data
 * @param members the minimum number of members of a small space
 */
public record SeedSize(
        int users, int proposals, long votes, int largest, long seed, Instant at, int members) {
    private static final int MIN_COUNT = 10;
    private static final int MAX_USERS = 5_000_000;
    private static final int MAX_PROPOSALS = 1_000_000;
    private static final long MAX_VOTES = 50_000_000;

    /** Makes the spaces as small as the number of votes allows. */
    public SeedSize(int users, int proposals, long votes, int largest, long seed, Instant at) {
        this(users, proposals, votes, largest, seed, at, MIN_COUNT);
    }

    public SeedSize {
        requireWithin("--users", users, MIN_COUNT, MAX_USERS);
        requireWithin("--proposals", proposals, MIN_COUNT, MAX_PROPOSALS);
        requireWithin("--votes", votes, 0, MAX_VOTES);
        requireWithin("--largest", largest, 0, Math.min(users, votes));
    }

    private static void requireWithin(String option, long value, long min, long max) {
        if (value < min || value > max) {
            throw new UsageException(
                    "%s must be between %,d and %,d, not %,d.".formatted(option, min, max, value));
        }
    }
}
