package com.rechain.dao.proposal.proposal.state;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The fields of a proposal that decide its state. */
public record Timeline(
        ProposalStatus status,
        @Nullable ProposalOutcome outcome,
        @Nullable Instant startsAt,
        Instant endsAt,
        @Nullable Instant electorateReadyAt,
        @Nullable Timelock timelock) {
    public Timeline {
        if (status == ProposalStatus.CONCLUDED && (outcome == null || !outcome.isFinal())) {
            throw new IllegalArgumentException("A concluded proposal needs a final outcome");
        }
        if (status.isPendingExecution() && timelock == null) {
            throw new IllegalArgumentException(
                    "A proposal with actions to carry out needs a timelock");
        }
    }

    /**
     * When the vote opens: at the start, or when the electorate is ready if that is later. Null
     * while this is unknown.
     */
    public @Nullable Instant opensAt() {
        if (startsAt == null || electorateReadyAt == null) {
            return null;
        }
        return startsAt.isAfter(electorateReadyAt) ? startsAt : electorateReadyAt;
    }
}
