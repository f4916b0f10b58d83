package com.rechain.dao.voting.meeting.chair;

import com.rechain.dao.platform.cache.Invalidations;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.tally.record.MeetingRecords;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.voting.VotingProblem;
import com.rechain.dao.voting.box.BoxCancellation;
import com.rechain.dao.voting.box.BoxRows;
import com.rechain.dao.voting.box.BoxState;
import com.rechain.dao.voting.box.BoxStatus;
import com.rechain.dao.voting.box.VoteChanges;
import com.rechain.dao.voting.box.meeting.MeetingFloorState;
import com.rechain.dao.voting.box.meeting.MeetingFloors;
import com.rechain.dao.voting.meeting.floor.OutcomeReporter;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.UUID;

/**
 * Cancels the votes of a meeting. The box is changed first, so a vote never has both a result and a
 * cancellation. The cancellation is reported to proposal-service like a result.
 */
@ApplicationScoped
class VoteCancellations {

    private final Primary primary;
    private final Invalidations invalidations;
    private final OutcomeReporter outcomes;

    VoteCancellations(Primary primary, Invalidations invalidations, OutcomeReporter outcomes) {
        this.primary = primary;
        this.invalidations = invalidations;
        this.outcomes = outcomes;
    }

    /** Cancels a vote. Idempotent: a retry completes a cancellation that failed halfway. */
    void cancel(MeetingFloorState floor, UUID proposalId, UUID by, String reason) {
        if (floor.meeting().vote(proposalId).isEmpty()) {
            throw PlatformProblem.NOT_FOUND.exception(
                    "The meeting has no vote " + proposalId + ".");
        }
        VoteRecord record = MeetingRecords.canceled(proposalId, by).with("reason", reason);
        if (primary.transact(connection -> BoxCancellation.cancel(connection, record))) {
            invalidations.now(List.of(VoteChanges.tag(proposalId), MeetingFloors.tag(floor.id())));
        } else {
            requireCanceled(proposalId);
        }
        outcomes.report(floor);
    }

    private void requireCanceled(UUID proposalId) {
        BoxStatus status =
                primary.call(connection -> BoxRows.status(connection, proposalId))
                        .orElseThrow(() ->
                                new ProblemException(
                                        VotingProblem.unavailable(
                                                "The vote is still being opened. Try again.")));
        if (status.state() != BoxState.CANCELED) {
            throw PlatformProblem.STATE_CONFLICT.exception(
                    "The vote has been counted, and its result stays on record. The chair can repeat it.");
        }
    }
}
