package com.rechain.dao.proposal.proposal.execution.attempt;

import com.rechain.dao.proposal.proposal.Proposal;
import com.rechain.dao.proposal.proposal.action.Action;
import java.time.Instant;
import java.util.UUID;

/**
 * An action of a proposal that this instance has leased, to run it once.
 *
 * @param title the proposal's title
 * @param position the action's number in the proposal, from 1
 * @param executionId the same for every attempt, so that receivers can detect a repeat
 * @param attempt this attempt's number in the action's history, from 1; never reset
 * @param tries attempts counted for the retry limit, with this one; reset by an admin's retry
 * @param leasedUntil the end of the lease. If it has changed, the result is only recorded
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
