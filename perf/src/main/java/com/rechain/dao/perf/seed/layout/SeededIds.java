package com.rechain.dao.perf.seed.layout;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.UUID;

/** Creates ids for seeded rows: ascending UUIDv7, the same for the same seed. */
public final class SeededIds {
    /** Long enough ago to give each of millions of rows its own millisecond. */
    private static final int DAYS_BEFORE = 200;

    private static final long VERSION_7 = 0x7000L;
    private static final long VARIANT = 0x8000000000000000L;

    private final SeededRandom random;
    private final long firstMillis;

    SeededIds(SeededRandom random, Instant at) {
        this.random = random;
        firstMillis = at.minus(DAYS_BEFORE, ChronoUnit.DAYS).toEpochMilli();
    }

    /** The kind of row that an id belongs to. */
    public enum Kind {
        ACCOUNT,
        CREDENTIAL,
        SPACE,
        PROPOSAL,
        COMMENT,
        TEMPLATE_ROW,
        TEMPLATE_VOTE
    }

    public UUID account(long number) {
        return of(Kind.ACCOUNT, number);
    }

    public UUID space(long number) {
        return of(Kind.SPACE, number);
    }

    public UUID proposal(long number) {
        return of(Kind.PROPOSAL, number);
    }

    public UUID of(Kind kind, long number) {
        long high = random.bits(~kind.ordinal(), number);
        long low = random.bits(number, ~kind.ordinal());
        return new UUID(
                (firstMillis + number) << 16 | VERSION_7 | high & 0xFFFL, VARIANT | low >>> 2);
    }
}
