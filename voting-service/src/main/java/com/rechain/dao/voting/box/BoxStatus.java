package com.rechain.dao.voting.box;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The changing part of a vote's ballot box: its state, outcome and voting window.
 *
 * @param delegated whether the electorate has delegated weight, so that a ballot may take weight
 *     from other ballots
 */
public record BoxStatus(
        UUID proposalId,
        BoxState state,
        @Nullable String outcome,
        Instant startsAt,
        Instant endsAt,
        boolean delegated) {

    /** The status of a box without delegated weight. */
    public BoxStatus(
            UUID proposalId,
            BoxState state,
            @Nullable String outcome,
            Instant startsAt,
            Instant endsAt) {
        this(proposalId, state, outcome, startsAt, endsAt, false);
    }

    /**
     * The phase of the vote. Only this function decides it. The window is half-open: [startsAt,
     * endsAt).
     */
    public Phase phaseAt(Instant now) {
        return switch (state) {
            case CANCELED -> Phase.CANCELED;
            case HELD -> Phase.HELD;
            case CLOSED -> Phase.CLOSED;
            case AWAITING_PAPER, TALLYING, DECRYPTING -> Phase.TALLYING;
            case WAITING -> now.isBefore(endsAt) ? Phase.PENDING : Phase.TALLYING;
            case OPEN -> openAt(now);
        };
    }

    private Phase openAt(Instant now) {
        if (now.isBefore(startsAt)) {
            return Phase.PENDING;
        }
        return now.isBefore(endsAt) ? Phase.ACTIVE : Phase.TALLYING;
    }

    public BoxStatus withEnd(Instant end) {
        return new BoxStatus(proposalId, state, outcome, startsAt, end, delegated);
    }

    /** The state as the API names it: the phase, or the outcome once there is one. */
    public String nameAt(Instant now) {
        return state == BoxState.CLOSED && outcome != null ? outcome : phaseAt(now).name();
    }

    /**
     * Whether choices and scores may be shown although the rules hide them until the close: there
     * is a result, or there will never be one.
     */
    public boolean isUnsealed() {
        return state == BoxState.CLOSED || state == BoxState.CANCELED;
    }
}
