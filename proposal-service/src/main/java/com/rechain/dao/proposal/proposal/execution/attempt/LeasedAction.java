package com.rechain.dao.proposal.proposal.execution.attempt;

import com.rechain.dao.proposal.proposal.Proposal;
import com.rechain.dao.proposal.proposal.action.Action;
import java.time.Instant;
import java.util.UUID;

/**
 * An action that this instance has leased to run once. Others skip it until the lease ends.
 *
 * @param leasedUntil identifies the lease. If another lease has replaced it, the result is only
 *     recorded
 */
public record LeasedAction(
        Proposal.Identity proposal,
        String title,
        String actionsHash,
        Action action,
        int weightDecimals,
        int position,
        UUID executionId,
        int attempt,
        int tries,
        Instant leasedUntil) {
    public UUID proposalId() {
        return proposal.id();
    }
}
