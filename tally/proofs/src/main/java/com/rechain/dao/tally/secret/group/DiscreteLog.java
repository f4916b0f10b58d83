package com.rechain.dao.tally.secret.group;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.Map;

/** Finds how many times the base point a point is, with Shanks' baby steps and giant steps. */
public final class DiscreteLog {
    /** By the last 60 bits of a point. A hit is checked. */
    private final Map<Long, Integer> small = new HashMap<>();

    private final long most;
    private final int steps;
    private final Point giantStep;

    /** Takes as many additions as the square root of {@code most}, and so does each search. */
    public DiscreteLog(BigInteger most) {
        this.most = most.longValueExact();
        steps = most.sqrt().intValueExact() + 1;
        Point point = Point.ZERO;
        for (int i = 0; i < steps; i++) {
            small.put(key(point), i);
            point = point.plus(Point.BASE);
        }
        giantStep = point;
    }

    public BigInteger of(Point total) {
        Point rest = total;
        for (long taken = 0; taken <= most; taken += steps) {
            Integer more = small.get(key(rest));
            if (more != null && Point.of(BigInteger.valueOf(more)).equals(rest)) {
                return BigInteger.valueOf(taken + more);
            }
            rest = rest.minus(giantStep);
        }
        throw new BrokenException("a total is larger than all weight");
    }

    private static long key(Point point) {
        return Long.parseLong(point.toString(), 49, 64, 16);
    }
}
