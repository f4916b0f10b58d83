package com.rechain.dao.voting.box.ballot;

import com.rechain.dao.voting.box.BoxStatus;
import java.time.Instant;

/** The outcome of casting a ballot. Outcomes with a receipt are sent only after the commit. */
public sealed interface CastOutcome {

    /** The voter's first ballot is stored. */
    record Accepted(String receipt) implements CastOutcome {}

    /** The ballot replaced an earlier one. */
    record Replaced(String receipt) implements CastOutcome {}

    /** The current ballot already has this choice and this reason. */
    record Repeated(String receipt) implements CastOutcome {}

    /** The idempotency key was used before, with the same request. */
    record Replayed(String receipt) implements CastOutcome {}

    /** The idempotency key was used before, with another request. */
    record KeyReused() implements CastOutcome {}

    record NotEligible() implements CastOutcome {}

    /**
     * The voter has no own weight, and all who delegated weight to the voter have voted themselves.
     */
    record NoWeightLeft() implements CastOutcome {}

    record AlreadyVoted(int revision, Instant castAt) implements CastOutcome {}

    /** A proxy holder's ballot was refused because the represented member has already voted. */
    record GiverVoted() implements CastOutcome {}

    /** A signed ballot has the wrong revision; {@code expected} is the right one. */
    record WrongRevision(int expected) implements CastOutcome {}

    record NotOpen(String state, Instant startsAt, Instant endsAt) implements CastOutcome {
        public static NotOpen at(Instant time, BoxStatus status) {
            return new NotOpen(status.nameAt(time), status.startsAt(), status.endsAt());
        }
    }

    /** Nothing was written: too many ballots are queued, or this one was queued for too long. */
    record Overloaded() implements CastOutcome {}

    /** Nothing was written: the primary database is not available. */
    record Unavailable() implements CastOutcome {}

    /**
     * The connection to the primary was lost during the commit. The same request may be sent again;
     * it gets the final answer.
     */
    record Unresolved() implements CastOutcome {}

    /** This ballot could not be written. The cause is on the server's side. */
    record Failed() implements CastOutcome {}

    /** The outcome's name in metrics. */
    default String label() {
        return switch (this) {
            case Accepted _ -> "accepted";
            case Replaced _ -> "replaced";
            case Repeated _, Replayed _ -> "replayed";
            case KeyReused _ -> "key-reused";
            case NotEligible _ -> "not-eligible";
            case NoWeightLeft _ -> "no-weight-left";
            case AlreadyVoted _, GiverVoted _ -> "already-voted";
            case WrongRevision _ -> "wrong-revision";
            case NotOpen _ -> "state-conflict";
            case Overloaded _ -> "overloaded";
            case Unavailable _ -> "unavailable";
            case Unresolved _ -> "unresolved";
            case Failed _ -> "failed";
        };
    }
}
