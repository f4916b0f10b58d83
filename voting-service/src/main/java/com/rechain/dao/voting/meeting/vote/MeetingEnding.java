package com.rechain.dao.voting.meeting.vote;

import com.rechain.dao.platform.background.event.outbox.Outbox;
import com.rechain.dao.platform.cache.Invalidations;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.tally.meeting.Attendance;
import com.rechain.dao.tally.meeting.JournalFile;
import com.rechain.dao.tally.record.MeetingRecords;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxCancellation;
import com.rechain.dao.voting.box.BoxRows;
import com.rechain.dao.voting.box.BoxState;
import com.rechain.dao.voting.box.BoxStatus;
import com.rechain.dao.voting.box.VoteChanges;
import com.rechain.dao.voting.box.attendance.MeetingVoterRoll;
import com.rechain.dao.voting.box.kind.ForVoteKind;
import com.rechain.dao.voting.box.meeting.MeetingFloors;
import com.rechain.dao.voting.box.meeting.MeetingKind;
import com.rechain.dao.voting.box.paper.Sheet;
import com.rechain.dao.voting.box.paper.TellerSheetRows;
import com.rechain.dao.voting.box.paper.UncountedPaper;
import com.rechain.dao.voting.counting.closing.VoteCloser;
import com.rechain.dao.voting.counting.closing.VoteEnding;
import com.rechain.dao.voting.counting.result.ResultRows;
import com.rechain.dao.voting.log.store.LogRecordRows;
import com.rechain.dao.voting.secret.election.SecretElectionRows;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

/** Ends a meeting's vote: waits for its paper ballots, if any, and logs who attended. */
@ApplicationScoped
@ForVoteKind(MeetingKind.class)
public class MeetingEnding implements VoteEnding {
    private final Primary primary;

    private final MeetingFloors floors;
    private final Outbox outbox;
    private final Invalidations invalidations;
    private final Clock clock;

    MeetingEnding(
            Primary primary,
            MeetingFloors floors,
            Outbox outbox,
            Invalidations invalidations,
            Clock clock) {
        this.primary = primary;
        this.floors = floors;
        this.outbox = outbox;
        this.invalidations = invalidations;
        this.clock = clock;
    }

    /** The meeting's journal is in another shard, so it is read before the vote's transaction. */
    @Override
    public LockedStep prepare(Box box) {
        UUID meetingId = Objects.requireNonNull(box.meeting()).meetingId();
        JournalFile journal = floors.read(meetingId).orElseThrow().desk().file();
        return (connection, status) -> end(connection, box, status, journal);
    }

    @Override
    public void cancelOverdue() {
        VoteCloser.forEachVote(
                TellerSheetRows.overdue(clock.instant()).ids(primary),
                proposalId ->
                        primary.transact(
                                connection -> cancelIfAwaitingPaper(connection, proposalId)));
    }

    private boolean end(Connection connection, Box box, BoxStatus status, JournalFile journal)
            throws SQLException {
        UUID waivedBy = null;
        if (box.rules().allowsPaper()) {
            Sheet sheet = TellerSheetRows.find(connection, box.proposalId());
            if (!sheet.waived()) {
                return move(connection, status, BoxState.AWAITING_PAPER);
            }
            waivedBy = sheet.waivedBy();
        }
        return makeFinal(connection, box, status, journal, UncountedPaper.ofUnused(waivedBy));
    }

    /**
     * Logs the attendance, and moves the box to TALLYING. The transaction must hold its lock.
     *
     * @param journal the journal against which the sheet was checked
     */
    public boolean makeFinal(
            Connection connection,
            Box box,
            BoxStatus status,
            JournalFile journal,
            UncountedPaper uncounted)
            throws SQLException {
        Attendance attendance =
                MeetingVoterRoll.read(connection, box).attendance(journal.journal(), status);
        LogRecordRows.append(
                connection,
                MeetingRecords.attended(
                        box.proposalId(),
                        attendance,
                        journal.size(),
                        uncounted.removedRows(),
                        uncounted.waivedBy()));
        if (box.rules().isSecret() && status.state() == BoxState.AWAITING_PAPER) {
            SecretElectionRows.extendDeadline(
                    connection,
                    box.proposalId(),
                    Duration.between(status.endsAt(), clock.instant()).toDays());
        }
        return move(connection, status, BoxState.TALLYING);
    }

    /** Cancels a vote that still waits for its sheet. Needs a transaction. */
    private boolean cancelIfAwaitingPaper(Connection connection, UUID proposalId)
            throws SQLException {
        // Lock the electorate before the box, in the same order as canceling.
        if (!ResultRows.claim(connection, proposalId)
                || BoxRows.lock(connection, proposalId).orElseThrow().state()
                        != BoxState.AWAITING_PAPER) {
            return false;
        }
        invalidations.afterCommit(List.of(VoteChanges.tag(proposalId)));
        return BoxCancellation.fail(
                connection,
                outbox,
                BoxRows.find(connection, proposalId).orElseThrow(),
                BoxCancellation.Failure.PAPER_MISSING);
    }

    private boolean move(Connection connection, BoxStatus status, BoxState next)
            throws SQLException {
        invalidations.afterCommit(List.of(VoteChanges.tag(status.proposalId())));
        return BoxRows.changeState(connection, status.proposalId(), status.state(), next);
    }
}
