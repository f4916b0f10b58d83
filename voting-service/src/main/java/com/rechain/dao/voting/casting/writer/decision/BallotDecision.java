package com.rechain.dao.voting.casting.writer.decision;

import com.rechain.dao.voting.box.ballot.CurrentBallot;
import java.math.BigInteger;
import java.time.Instant;

/** Whether a ballot is accepted, decided from the facts that its transaction has locked. */
public sealed interface BallotDecision {

    /** The voter's first ballot. */
    record First(BigInteger weight) implements BallotDecision {}

    /** The ballot replaces the current one. */
    record Replace(CurrentBallot current, BigInteger weight) implements BallotDecision {}

    /** The ballot is equal to the current one: nothing is written. */
    record Repeat(CurrentBallot current) implements BallotDecision {}

    /** The voter is not in the electorate. */
    record NotEligible() implements BallotDecision {}

    /**
     * The voter has no own weight, and all who delegated weight to the voter have voted themselves.
     */
    record NoWeightLeft() implements BallotDecision {}

    /** The rules allow only one ballot, or no changes in the last minutes. */
    record AlreadyVoted(int revision, Instant castAt) implements BallotDecision {}

    /** Voting has not begun, has ended, or was canceled. */
    record NotOpen(String state, Instant startsAt, Instant endsAt) implements BallotDecision {}
}
