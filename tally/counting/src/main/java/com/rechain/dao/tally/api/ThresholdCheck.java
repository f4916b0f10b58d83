package com.rechain.dao.tally.api;

/** Shows whether a vote reached one of its thresholds, such as the quorum. */
public interface ThresholdCheck {
    /** The quantity that a quorum counts, or the total of which a majority is a share. */
    Measure base();

    /** The exact value that the vote has reached: a whole number, or a fraction such as 7/2. */
    String measured();

    boolean isReached();
}
