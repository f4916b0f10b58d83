package com.rechain.dao.voting.meeting.desk;

import com.rechain.dao.platform.cache.Invalidations;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.voting.VotingProblem;
import com.rechain.dao.voting.box.BallotBoxes;
import com.rechain.dao.voting.box.electorate.invitee.InviteeService;
import com.rechain.dao.voting.box.meeting.AttendanceJournalWriter;
import com.rechain.dao.voting.box.meeting.JournalEntry;
import com.rechain.dao.voting.box.meeting.MeetingFloorState;
import com.rechain.dao.voting.box.meeting.MeetingFloors;
import com.rechain.dao.voting.meeting.desk.journal.JournalChange;
import com.rechain.dao.voting.meeting.desk.journal.VotePeriod;
import com.rechain.dao.voting.meeting.floor.MeetingFloorMetrics;
import com.rechain.dao.voting.meeting.floor.MeetingFloorReads;
import com.rechain.dao.voting.meeting.register.MemberRegisterCache;
import com.rechain.dao.voting.meeting.request.FieldProblems;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Records check-ins, check-outs and proxies in a meeting's attendance log (its journal), under the
 * meeting's lock. Each method returns the meeting with the new entries.
 */
@ApplicationScoped
class AttendanceJournalService {
    private static final int LOCK_STRIPES = 16;

    /**
     * Writers queue on these locks, so that a rush of check-ins cannot use up the database
     * connections that ballots need.
     */
    private final List<ReentrantLock> meetingLocks =
            Stream.generate(() -> new ReentrantLock(true)).limit(LOCK_STRIPES).toList();

    private final MeetingFloors floors;
    private final AttendanceJournalWriter writer;
    private final MeetingFloorReads reads;
    private final MemberRegisterCache registers;
    private final InviteeService invitees;
    private final BallotBoxes boxes;
    private final Primary primary;
    private final Invalidations invalidations;
    private final MeetingFloorMetrics metrics;
    private final Clock clock;

    AttendanceJournalService(
            MeetingFloors floors,
            AttendanceJournalWriter writer,
            MeetingFloorReads reads,
            MemberRegisterCache registers,
            InviteeService invitees,
            BallotBoxes boxes,
            Primary primary,
            Invalidations invalidations,
            MeetingFloorMetrics metrics,
            Clock clock) {
        this.floors = floors;
        this.writer = writer;
        this.reads = reads;
        this.registers = registers;
        this.invitees = invitees;
        this.boxes = boxes;
        this.primary = primary;
        this.invalidations = invalidations;
        this.metrics = metrics;
        this.clock = clock;
    }

    MeetingFloorState join(MeetingFloorState floor, UUID memberId) {
        admit(floor, memberId);
        return write(floor, memberId, null, Map.of(), JournalChange::join);
    }

    MeetingFloorState enter(MeetingFloorState floor, UUID by, JournalRequest request) {
        Integer undoes = request.undoes();
        Instant heldAt = request.heldAt();
        Consumer<JournalChange> act = undoes == null ? line(floor, request) : undo(request, undoes);
        return write(
                floor,
                by,
                heldAt == null ? null : heldAt.truncatedTo(ChronoUnit.MICROS),
                // Read before the transaction: the boxes may be in other shards.
                heldAt == null && undoes == null
                        ? Map.of()
                        : VotePeriod.ends(reads.progress(floor)),
                Boolean.TRUE.equals(request.mayWait())
                        ? act
                        : act.andThen(JournalChange::requireNoCorrection));
    }

    private Consumer<JournalChange> line(MeetingFloorState floor, JournalRequest request) {
        JournalKind kind = required("kind", request.kind());
        UUID member = required("memberId", request.memberId());
        return switch (kind) {
            case IN -> {
                admit(floor, member);
                yield change -> change.checkIn(member);
            }
            case PROXY -> {
                UUID holder = holder(floor, member, request.holderId());
                yield change -> change.giveProxy(member, holder);
            }
            case OUT -> change -> change.checkOut(member);
            case PROXY_ENDED -> change -> change.endProxy(member);
        };
    }

    private static Consumer<JournalChange> undo(JournalRequest request, int number) {
        if (!request.equals(
                new JournalRequest(null, null, null, null, request.mayWait(), number))) {
            throw FieldProblems.of(
                    "undoes", "alone", "Leave out kind, memberId, holderId and heldAt in an undo.");
        }
        return change -> change.undo(number);
    }

    private static <T> T required(String field, @Nullable T value) {
        if (value == null) {
            throw FieldProblems.of(field, "not-null", "must not be null");
        }
        return value;
    }

    /** Confirms all of these entries in their order, or none. */
    MeetingFloorState confirm(MeetingFloorState floor, UUID by, List<Integer> numbers) {
        return write(
                floor,
                by,
                null,
                Map.of(),
                change -> numbers.stream().distinct().sorted().forEach(change::confirm));
    }

    MeetingFloorState discard(MeetingFloorState floor, UUID by, List<Integer> numbers) {
        return write(
                floor,
                by,
                null,
                Map.of(),
                change -> numbers.stream().distinct().forEach(change::discard));
    }

    /** Checks membership, and admits a former invitee to the open vote so that they count in it. */
    private void admit(MeetingFloorState floor, UUID memberId) {
        registers.require(floor, "memberId", List.of(memberId));
        floor.meeting().votes().reversed().stream()
                .filter(vote -> vote.outcome() == null)
                .findFirst()
                .flatMap(vote -> boxes.find(vote.proposalId()))
                .ifPresent(box -> invitees.admit(memberId, box));
    }

    private UUID holder(MeetingFloorState floor, UUID giverId, @Nullable UUID holderId) {
        if (holderId == null) {
            throw FieldProblems.of("holderId", "required", "Name the holder of the proxy.");
        }
        if (registers.require(floor, "memberId", List.of(giverId)).values().stream()
                .anyMatch(giver -> giver.weight().equals("0"))) {
            throw FieldProblems.of(
                    "memberId", "weight", "This member has no weight, and so no vote to give.");
        }
        registers.require(floor, "holderId", List.of(holderId));
        return holderId;
    }

    private MeetingFloorState write(
            MeetingFloorState known,
            UUID by,
            @Nullable Instant heldAt,
            Map<UUID, Instant> ends,
            Consumer<JournalChange> act) {
        ReentrantLock meetingLock = acquireMeetingLock(known.id());
        try {
            return primary.transact(connection -> {
                MeetingFloorState floor = floors.lock(connection, known.id());
                JournalChange change =
                        new JournalChange(
                                floor,
                                by,
                                clock.instant().truncatedTo(ChronoUnit.MICROS),
                                heldAt,
                                ends);
                act.accept(change);
                return append(connection, floor, change.entries());
            });
        } finally {
            meetingLock.unlock();
        }
    }

    private MeetingFloorState append(
            Connection connection, MeetingFloorState floor, List<JournalEntry> entries)
            throws SQLException {
        if (!entries.isEmpty()) {
            invalidations.afterCommit(List.of(MeetingFloors.tag(floor.id())));
            metrics.recordEntries(entries.size());
        }
        return new MeetingFloorState(
                floor.meeting(),
                floor.subjectId(),
                writer.append(connection, floor.meeting(), floor.desk(), entries));
    }

    private ReentrantLock acquireMeetingLock(UUID meetingId) {
        ReentrantLock lock = meetingLocks.get(Math.floorMod(meetingId.hashCode(), LOCK_STRIPES));
        try {
            if (lock.tryLock(3, TimeUnit.SECONDS)) {
                return lock;
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        throw new ProblemException(
                VotingProblem.unavailable(
                        "Many members are checking in at once. Nothing was stored. Try again."));
    }
}
