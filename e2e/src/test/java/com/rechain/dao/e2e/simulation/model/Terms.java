package com.rechain.dao.e2e.simulation.model;

/**
 * The rules of a vote. Each vote also needs a third of the voters.
 *
 * @param seats 0 for a motion
 * @param majority whether a candidate needs more than half of the votes
 * @param secondRound whether one follows if too few have that majority
 * @param runoff whether a second vote follows a tie
 */
public record Terms(
        int seats, boolean majority, boolean secondRound, boolean runoff, boolean oneEach) {
    public static final Terms MOTION = new Terms(0, false, false, false, false);

    /** An amendment is a motion that counts heads if its item does. */
    public static Terms ofAmendment(Terms item) {
        return new Terms(0, false, false, false, item.oneEach);
    }

    public boolean isElection() {
        return seats > 0;
    }
}
