package com.rechain.dao.tally.secret.group;

import java.math.BigInteger;
import java.util.concurrent.atomic.LongAdder;

/**
 * Finds the discrete logarithm of a point with Shanks' baby-step giant-step algorithm. A baby step
 * also covers its negative, so a giant step is twice as long as all baby steps together.
 */
public final class DiscreteLog {
    /** The table takes 12 bytes per baby step. */
    private static final int MOST_BABY_STEPS = 1 << 20;

    private static final int LARGEST_BATCH = 512;

    /** The mask of an entry's baby step number plus 1. The other bits hold its key. */
    private static final long STEP_BITS = (1 << 21) - 1;

    /** A hash table with linear probing, in which 0 is a free slot. */
    private final long[] table;

    private final long most;
    private final long giantStep;
    private final PointSequence down;
    private final LongAdder batches = new LongAdder();

    /** Prepares a search for totals whose sum is about {@code most}. */
    public DiscreteLog(BigInteger most) {
        this(most, 1);
    }

    /**
     * The table and all searches together take about {@code sqrt(2 * most * ticks)} steps.
     *
     * @param most the largest total
     * @param ticks the number of totals to which a ballot can add its weight
     */
    public DiscreteLog(BigInteger most, int ticks) {
        this.most = most.longValueExact();
        long best = most.multiply(BigInteger.valueOf(ticks)).shiftRight(1).sqrt().longValueExact();
        int babySteps = Math.clamp(best, 1, MOST_BABY_STEPS);
        int batch = Math.clamp((long) Math.sqrt(babySteps), 1, LARGEST_BATCH);
        table = new long[babySteps + babySteps / 2 + 1];
        PointSequence up = new PointSequence(Point.BASE, batch);
        Point start = Point.ZERO;
        for (int step = 0; step < babySteps; start = start.plus(up.stride())) {
            long[] keys = keys(up, start);
            for (int i = 0; i < keys.length && step < babySteps; i++) {
                put(keys[i], step++);
            }
        }
        giantStep = 2L * babySteps - 1;
        down = new PointSequence(Point.of(BigInteger.valueOf(-giantStep)), batch);
    }

    public BigInteger of(Point total) {
        Point rest = total;
        for (long taken = 0; taken - giantStep <= most; rest = rest.plus(down.stride())) {
            for (long key : keys(down, rest)) {
                long found = confirmed(key, taken, total);
                if (0 <= found && found <= most) {
                    return BigInteger.valueOf(found);
                }
                taken += giantStep;
            }
        }
        throw new BrokenException("a total is larger than all weight");
    }

    /** The batches of steps so far, which are the measure of the work. */
    long batches() {
        return batches.sum();
    }

    private long[] keys(PointSequence walk, Point start) {
        batches.increment();
        return walk.keysFrom(start);
    }

    private void put(long key, int step) {
        int slot = firstSlot(key);
        while (table[slot] != 0) {
            slot = (slot + 1) % table.length;
        }
        table[slot] = (key & ~STEP_BITS) | (step + 1);
    }

    /**
     * Looks the key up, and returns {@code taken} ± its baby step if that is the logarithm, or else
     * a negative number.
     */
    private long confirmed(long key, long taken, Point total) {
        for (int slot = firstSlot(key); table[slot] != 0; slot = (slot + 1) % table.length) {
            if (((table[slot] ^ key) & ~STEP_BITS) == 0) {
                long step = (table[slot] & STEP_BITS) - 1;
                for (long candidate : new long[] {taken + step, taken - step}) {
                    if (Point.of(BigInteger.valueOf(candidate)).equals(total)) {
                        return candidate;
                    }
                }
            }
        }
        return -1;
    }

    private int firstSlot(long key) {
        return Math.floorMod(key, table.length);
    }
}
