package com.rechain.dao.perf.bench.result;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.rechain.dao.perf.text.Numbers;

/** An upper or lower limit for a figure. */
public record Bound(Side side, double value) {
    /** Whether good figures are below or above the limit. */
    public enum Side {
        AT_MOST,
        AT_LEAST
    }

    public static Bound atMost(double value) {
        return new Bound(Side.AT_MOST, value);
    }

    public static Bound atLeast(double value) {
        return new Bound(Side.AT_LEAST, value);
    }

    public boolean holds(double figure) {
        return switch (side) {
            case AT_MOST -> figure <= value;
            case AT_LEAST -> figure >= value;
        };
    }

    @JsonIgnore
    public boolean smallerIsBetter() {
        return side == Side.AT_MOST;
    }

    @Override
    public String toString() {
        return (smallerIsBetter() ? "<= " : ">= ") + Numbers.text(value);
    }
}
