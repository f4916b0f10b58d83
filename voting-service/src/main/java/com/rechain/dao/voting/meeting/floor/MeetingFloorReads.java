package com.rechain.dao.voting.meeting.floor;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingItem;
import com.rechain.dao.platform.domain.meeting.MeetingVote;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.tally.outcome.Present;
import com.rechain.dao.tally.record.MeetingRecords;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.voting.box.BallotBoxes;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxRows;
import com.rechain.dao.voting.box.BoxState;
import com.rechain.dao.voting.box.BoxStatus;
import com.rechain.dao.voting.box.WithdrawalRows;
import com.rechain.dao.voting.box.attendance.MeetingVoterRoll;
import com.rechain.dao.voting.box.meeting.AgendaVote;
import com.rechain.dao.voting.box.meeting.CheckInDeskState;
import com.rechain.dao.voting.box.meeting.MeetingFloorState;
import com.rechain.dao.voting.box.meeting.MeetingFloors;
import com.rechain.dao.voting.box.paper.TellerSheetRows;
import com.rechain.dao.voting.box.paper.UrnCount;
import com.rechain.dao.voting.log.store.LogRecordRows;
import com.rechain.dao.voting.meeting.register.MemberRegisterCache;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Reads the live state (floor) of a meeting from the primary, because it cannot tolerate lag. */
@ApplicationScoped
public class MeetingFloorReads {
    private static final Duration NEAR_END = Duration.ofMinutes(5);

    private final MeetingFloors floors;
    private final BallotBoxes boxes;
    private final MemberRegisterCache registers;
    private final Primary primary;
    private final Clock clock;

    MeetingFloorReads(
            MeetingFloors floors,
            BallotBoxes boxes,
            MemberRegisterCache registers,
            Primary primary,
            Clock clock) {
        this.floors = floors;
        this.boxes = boxes;
        this.registers = registers;
        this.primary = primary;
        this.clock = clock;
    }

    public MeetingProgress progress(UUID meetingId) {
        return progress(floors.read(meetingId).orElseThrow());
    }

    public MeetingProgress progress(MeetingFloorState floor) {
        List<UUID> ids = floor.meeting().votes().stream().map(MeetingVote::proposalId).toList();
        return new MeetingProgress(
                floor,
                ids.isEmpty()
                        ? Map.of()
                        : primary.call(connection -> BoxRows.statuses(connection, ids)),
                clock.instant());
    }

    public FloorView view(UUID meetingId) {
        return view(progress(meetingId));
    }

    /** The full view: the progress, plus turnout and attendance. */
    public FloorView view(MeetingProgress progress) {
        MeetingFloorState floor = progress.floor();
        Meeting meeting = floor.meeting();
        UUID subjectId = progress.subjectId();
        FloorVote current = progress.current().map(vote -> vote(progress, vote)).orElse(null);
        return new FloorView(
                meeting.id(),
                progress.now(),
                meeting.state().name(),
                meeting.version(),
                meeting.textVersion(),
                floor.canJoin(progress.now()),
                Optional.ofNullable(subjectId)
                        .flatMap(meeting::itemOf)
                        .map(MeetingItem::id)
                        .orElse(null),
                subjectId,
                current,
                progress.states(current),
                registers.attendance(floor),
                floor.desk().size(),
                floor.desk().lastEntryByBucket(),
                floor.desk().pendingProxies().size() + floor.desk().corrections().size());
    }

    /** The voters who are checked in and have no ballot in the current vote. */
    List<UUID> missingVoters(UUID meetingId) {
        MeetingProgress progress = progress(meetingId);
        Set<UUID> present = progress.floor().desk().present();
        return progress.current().map(this::roll).stream()
                .flatMap(roll ->
                        roll.ownWeights().keySet().stream()
                                .filter(id -> present.contains(id) && !roll.voted().contains(id)))
                .sorted()
                .toList();
    }

    private FloorVote vote(MeetingProgress progress, AgendaVote placed) {
        BoxStatus status = progress.status(placed);
        FloorPhase phase = progress.phase(placed);
        MeetingVote vote = placed.vote();
        MeetingVoterRoll roll = roll(placed);
        CheckInDeskState desk = progress.floor().desk();
        Present present =
                loggedAttendance(status)
                        .orElseGet(() ->
                                roll.attendance(progress.floor().journal(), status).present());
        return new FloorVote(
                placed.id(),
                placed.item().id(),
                placed.amendmentId(),
                vote.kind().name(),
                vote.textHash(),
                phase,
                status.outcome(),
                status.startsAt(),
                status.endsAt(),
                vote.heldAt(),
                phase == FloorPhase.ACTIVE
                        && status.endsAt().isBefore(progress.now().plus(NEAR_END)),
                roll.box().rules().allowsPaper()
                        && !primary.call(
                                        connection -> TellerSheetRows.find(connection, placed.id()))
                                .waived(),
                vote.excluded(),
                primary.call(connection -> WithdrawalRows.find(connection, roll.box())),
                roll.turnout(),
                present.voters(),
                primary.call(connection -> UrnCount.hasTooFewOnline(connection, roll.box())),
                phase == FloorPhase.CLOSED
                        && roll.voted().isEmpty()
                        && !"SUCCEEDED".equals(status.outcome()),
                LeftOut.of(vote.excluded(), desk.present(), desk.proxyHolders()));
    }

    /**
     * The attendance logged with a closed vote's result. Later journal entries do not change it.
     */
    private Optional<Present> loggedAttendance(BoxStatus status) {
        return status.state() == BoxState.CLOSED
                ? primary.call(connection ->
                                LogRecordRows.document(
                                        connection, status.proposalId(), VoteRecord.Kind.ATTENDED))
                        .map(MeetingRecords::present)
                : Optional.empty();
    }

    private MeetingVoterRoll roll(AgendaVote vote) {
        Box box = boxes.find(vote.id()).orElseThrow();
        return primary.call(connection -> MeetingVoterRoll.read(connection, box));
    }
}
