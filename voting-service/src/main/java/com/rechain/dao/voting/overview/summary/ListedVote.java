package com.rechain.dao.voting.overview.summary;

import com.rechain.dao.tally.outcome.Eligible;
import com.rechain.dao.tally.rules.QuorumBase;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxState;
import com.rechain.dao.voting.box.BoxStatus;
import java.time.Instant;
import java.util.Set;
import java.util.UUID;

/** A vote in a list of proposals, with its status and the size of its electorate. */
record ListedVote(Box box, BoxStatus status, Eligible eligible) {
    private static final Set<SystemName> WITH_A_COUNTER_PER_OPTION =
            Set.of(SystemName.BASIC, SystemName.OPTIMISTIC, SystemName.SINGLE_CHOICE);
    private static final Set<QuorumBase> QUORUMS_BY_WEIGHT =
            Set.of(QuorumBase.CAST, QuorumBase.FOR_ABSTAIN, QuorumBase.FOR, QuorumBase.AGAINST);

    /** Where a vote's current figures come from. */
    enum Source {
        NONE,
        /** The counters, which are read for all votes of the list at once. */
        COUNTERS,
        /** The cache of the tally route. */
        CACHED_TALLY,
        RESULT
    }

    UUID id() {
        return box.proposalId();
    }

    boolean isHidden() {
        return box.hidesUntilClose() && !status.isUnsealed();
    }

    /**
     * The time until which the summary changes only through announced events: a ballot, a result or
     * a cancellation.
     */
    Instant steadyUntil(Instant now) {
        return switch (status.state()) {
            case WAITING -> status.startsAt();
            case OPEN -> now.isBefore(status.startsAt()) ? status.startsAt() : status.endsAt();
            case TALLYING, HELD -> now;
            case AWAITING_PAPER, DECRYPTING, CLOSED, CANCELED -> Instant.MAX;
        };
    }

    Source sourceAt(Instant now) {
        if (isHidden() || status.state() == BoxState.WAITING) {
            return Source.NONE;
        }
        return switch (status.phaseAt(now)) {
            case PENDING, CANCELED -> Source.NONE;
            case CLOSED -> Source.RESULT;
            case ACTIVE, TALLYING, HELD -> isCheapToCount() ? Source.COUNTERS : Source.CACHED_TALLY;
        };
    }

    /**
     * Other systems have a counter for each different ballot, and a quorum of people may count
     * delegations. Such tallies are too costly to compute for each reader.
     */
    private boolean isCheapToCount() {
        return WITH_A_COUNTER_PER_OPTION.contains(box.rules().system())
                && (!status.delegated() || QUORUMS_BY_WEIGHT.contains(box.rules().quorum().base()));
    }
}
