package com.rechain.dao.voting.meeting.chair;

import com.rechain.dao.platform.background.event.outbox.Outbox;
import com.rechain.dao.platform.cache.Invalidations;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.tally.record.MeetingRecords;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxRows;
import com.rechain.dao.voting.box.BoxStatus;
import com.rechain.dao.voting.box.Phase;
import com.rechain.dao.voting.box.VoteChanges;
import com.rechain.dao.voting.box.WindowMoved;
import com.rechain.dao.voting.box.paper.TellerSheetRows;
import com.rechain.dao.voting.log.store.LogRecordRows;
import com.rechain.dao.voting.meeting.floor.MeetingFloorMetrics;
import com.rechain.dao.voting.meeting.request.FieldProblems;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.function.BinaryOperator;

/**
 * Moves the end of a vote at the chair's request. It takes the same lock as closing, so a vote that
 * has ended never reopens.
 */
@ApplicationScoped
class VoteEndService {
    /** The minimum notice, so that ballots in flight count and a mistaken close can be undone. */
    private static final int WARNING_SECONDS = 5;

    /** Longer for secret votes, because checking the proofs of many ballots takes time. */
    private static final int SECRET_WARNING_SECONDS = 20;

    private static final Duration KEPT_OPEN = Duration.ofHours(2);
    private static final Duration LONGEST_VOTE = Duration.ofDays(366);

    private final Primary primary;
    private final Outbox outbox;
    private final Invalidations invalidations;
    private final CountTimer timer;
    private final MeetingFloorMetrics metrics;
    private final Clock clock;

    VoteEndService(
            Primary primary,
            Outbox outbox,
            Invalidations invalidations,
            CountTimer timer,
            MeetingFloorMetrics metrics,
            Clock clock) {
        this.primary = primary;
        this.outbox = outbox;
        this.invalidations = invalidations;
        this.timer = timer;
        this.metrics = metrics;
        this.clock = clock;
    }

    /** The end of a vote after the chair has moved it. */
    record VoteEnd(UUID proposalId, Instant endsAt, Instant serverTime) {}

    /** Ends the vote in a few seconds, unless it already ends sooner. */
    VoteEnd close(Box box, UUID by, int seconds, boolean paperFollows) {
        if (paperFollows && !box.rules().allowsPaper()) {
            throw FieldProblems.of("paper", "paper", "The rules of this vote allow no paper.");
        }
        int secondsLeft =
                Math.max(
                        seconds, box.rules().isSecret() ? SECRET_WARNING_SECONDS : WARNING_SECONDS);
        VoteEnd end =
                move(
                        box,
                        by,
                        paperFollows,
                        (current, now) ->
                                Collections.min(List.of(current, now.plusSeconds(secondsLeft))));
        timer.countAfter(box, end.endsAt());
        return end;
    }

    VoteEnd extend(Box box, UUID by, Instant endsAt) {
        Instant wanted = endsAt.truncatedTo(ChronoUnit.MICROS);
        return move(
                box,
                by,
                true,
                (current, _) -> {
                    requireLater(box, current, wanted);
                    return wanted;
                });
    }

    /** Undoes a close. */
    VoteEnd keepOpen(Box box, UUID by) {
        return move(
                box,
                by,
                true,
                (current, now) ->
                        Collections.max(List.of(current, box.scheduledEnd(), now.plus(KEPT_OPEN))));
    }

    static void requireLater(Box box, Instant current, Instant wanted) {
        if (wanted.isBefore(current) || wanted.isAfter(box.startsAt().plus(LONGEST_VOTE))) {
            throw FieldProblems.of(
                    "endsAt",
                    "later",
                    "Send a time after the present end, %s, and at most 366 days after the start."
                            .formatted(current));
        }
    }

    /**
     * Moves the end under the box's lock.
     *
     * @param newEnd computes the new end from the current end and the current time
     */
    private VoteEnd move(Box box, UUID by, boolean paperFollows, BinaryOperator<Instant> newEnd) {
        UUID proposalId = box.proposalId();
        return primary.transact(connection -> {
            BoxStatus status = BoxRows.lock(connection, proposalId).orElseThrow();
            Instant now = clock.instant().truncatedTo(ChronoUnit.MICROS);
            requireMovable(box, status, now);
            Instant endsAt = newEnd.apply(status.endsAt(), now);
            if (!endsAt.equals(status.endsAt())) {
                store(
                        connection,
                        new WindowMoved(
                                proposalId, box.spaceId(), endsAt, WindowMoved.Reason.CHAIR, now),
                        by);
            }
            if (box.rules().allowsPaper()) {
                TellerSheetRows.waive(connection, proposalId, paperFollows ? null : by);
            }
            invalidations.afterCommit(List.of(VoteChanges.tag(proposalId)));
            return new VoteEnd(proposalId, endsAt, now);
        });
    }

    private void store(Connection connection, WindowMoved moved, UUID by) throws SQLException {
        BoxRows.moveEnd(connection, moved);
        outbox.append(WindowMoved.TYPE, moved.proposalId(), moved);
        LogRecordRows.append(
                connection,
                MeetingRecords.endMoved(moved.proposalId(), moved.endsAt(), by, moved.movedAt()));
        metrics.recordEndMove();
    }

    private static void requireMovable(Box box, BoxStatus status, Instant now) {
        if (!box.rules().chairEnds() || status.phaseAt(now) != Phase.ACTIVE) {
            String detail =
                    box.rules().chairEnds()
                            ? "The end moves only while the vote is ACTIVE. It is %s."
                                    .formatted(status.nameAt(now))
                            : "This vote was published without the rule ending.chair, so it ends as its rules say.";
            throw new ProblemException(
                    PlatformProblem.STATE_CONFLICT.with(detail).and("state", status.nameAt(now)));
        }
    }
}
