package com.rechain.dao.voting.box.meeting;

import com.rechain.dao.platform.domain.meeting.MeetingVote;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.voting.VotingProblem;
import com.rechain.dao.voting.log.store.LogPositionWaiter;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.UUID;

/**
 * Waits until stored records of a meeting or its votes are in the public log, so that a later
 * record from another shard cannot overtake them.
 *
 * <p>Call it outside a transaction. It throws {@code unavailable} if the log takes too long.
 */
@ApplicationScoped
public class EarlierRecords {
    private final LogPositionWaiter log;

    EarlierRecords(LogPositionWaiter log) {
        this.log = log;
    }

    /** Waits for the results and cancellations of these votes. */
    public void awaitEnds(List<MeetingVote> votes) {
        votes.forEach(
                vote -> await(vote.proposalId(), VoteRecord.Kind.RESULT, VoteRecord.Kind.CANCELED));
    }

    /** Waits for the meeting's records that open its votes. */
    public void awaitOpenings(UUID meetingId) {
        await(meetingId, VoteRecord.Kind.OPENED);
    }

    public static ProblemException notLoggedYet() {
        return new ProblemException(
                VotingProblem.unavailable(
                        "An earlier step of the meeting is not in the public log yet. Try again."));
    }

    private void await(UUID id, VoteRecord.Kind... kinds) {
        if (!log.awaitPositions(id, List.of(kinds))) {
            throw notLoggedYet();
        }
    }
}
