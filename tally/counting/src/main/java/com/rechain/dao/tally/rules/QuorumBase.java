package com.rechain.dao.tally.rules;

import com.rechain.dao.tally.json.Coded;

/** The quantity that a quorum counts. Other systems differ in this, so the rules always say it. */
public enum QuorumBase implements Coded {
    /** All weight cast, abstentions included. */
    CAST,
    /** Weight for and abstaining (OpenZeppelin's default). */
    FOR_ABSTAIN,
    /** Weight in favour only (Compound). */
    FOR,
    /**
     * Weight against. If this quorum is reached, the proposal is rejected, however much is in
     * favour.
     */
    AGAINST,
    /** Voters instead of weight: those with a ballot among all who have a vote of their own. */
    TURNOUT,
    /**
     * Like {@link #TURNOUT}, but a voter without a ballot counts too if a delegate has cast any of
     * the voter's weight.
     */
    PRESENT_OR_REPRESENTED,
    /** Voters who attend the meeting in person or by proxy, with a ballot or without. */
    PRESENT,
    /** The weight of those voters. */
    PRESENT_WEIGHT
}
