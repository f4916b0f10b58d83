package com.rechain.dao.voting.casting.writer.decision;

import com.rechain.dao.voting.box.ballot.CastOutcome;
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

    /** The ballot is not accepted. */
    sealed interface Refusal extends BallotDecision {
        default CastOutcome outcome() {
            return switch (this) {
                case NotEligible() -> new CastOutcome.NotEligible();
                case NoWeightLeft() -> new CastOutcome.NoWeightLeft();
                case AlreadyVoted(int revision, Instant castAt) ->
                        new CastOutcome.AlreadyVoted(revision, castAt);
                case GiverVoted() -> new CastOutcome.GiverVoted();
                case WrongRevision(int expected) -> new CastOutcome.WrongRevision(expected);
                case NotOpen(String state, Instant startsAt, Instant endsAt) ->
                        new CastOutcome.NotOpen(state, startsAt, endsAt);
            };
        }
    }

    /** A signed ballot has the wrong revision; {@code expected} is the right one. */
    record WrongRevision(int expected) implements Refusal {}

    /** The represented member has voted in person, and a proxy holder cannot replace that. */
    record GiverVoted() implements Refusal {}

    /** The voter is not in the electorate. */
    record NotEligible() implements Refusal {}

    /**
     * The voter has no own weight, and all who delegated weight to the voter have voted themselves.
     */
    record NoWeightLeft() implements Refusal {}

    /** The rules allow only one ballot, or no changes in the last minutes. */
    record AlreadyVoted(int revision, Instant castAt) implements Refusal {}

    /** Voting has not begun, has ended, or was canceled. */
    record NotOpen(String state, Instant startsAt, Instant endsAt) implements Refusal {}
}
