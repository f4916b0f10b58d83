package com.rechain.dao.tally.api;

/** The comparison of a vote with one of its thresholds. */
public interface ThresholdCheck {
    Measure base();

    /** The exact value that the vote has reached: a whole number, or a fraction such as 7/2. */
    String measured();

    boolean isReached();
}
