package com.rechain.dao.perf.compare;

import com.rechain.dao.perf.text.Numbers;

/** The ratio candidate : base, and the interval that contains the true ratio. */
public record ConfidenceInterval(double low, double ratio, double high) {

    boolean excludesOne() {
        return low > 1 || high < 1;
    }

    @Override
    public String toString() {
        return "%s to %s".formatted(Numbers.text(low), Numbers.text(high));
    }
}
