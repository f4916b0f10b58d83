package com.rechain.dao.voting.casting.writer.sql;

import com.rechain.dao.platform.background.event.outbox.OutboxRows;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxRows;
import com.rechain.dao.voting.box.BoxStatus;
import com.rechain.dao.voting.box.WindowMoved;
import com.rechain.dao.voting.box.ballot.SubmittedBallot;
import com.rechain.dao.voting.box.ballot.TallyRows;
import com.rechain.dao.voting.box.electorate.store.Electorate;
import com.rechain.dao.voting.box.electorate.store.ElectorateRows;
import com.rechain.dao.voting.box.electorate.store.RepresentedVoterRows;
import com.rechain.dao.voting.casting.writer.decision.BatchFacts;
import com.rechain.dao.voting.casting.writer.decision.BatchPlan;
import com.rechain.dao.voting.casting.writer.decision.VoteEndRules;
import com.rechain.dao.voting.log.store.LogRecordRows;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Moves the end of a vote if its rules say so, in the transaction of the ballot that causes it. The
 * end moves later, once, if the quorum is reached shortly before the end (like OpenZeppelin's
 * GovernorPreventLateQuorum). It moves to just after the ballot if no later ballot could change the
 * outcome, or if a super-quorum is reached.
 *
 * <p>A ballot that may move the end locks the box exclusively, so that every such transaction sees
 * the ballots of the others.
 */
final class VoteEndMover {
    private final Connection connection;
    private final List<SubmittedBallot> batch;
    private final BatchFacts facts;

    VoteEndMover(Connection connection, List<SubmittedBallot> batch, BatchFacts facts) {
        this.connection = connection;
        this.batch = batch;
        this.facts = facts;
    }

    static boolean mayMoveTheEnd(SubmittedBallot cast) {
        return cast.box().rules().ending().mayEndEarly()
                || isInExtensionWindow(cast.box(), cast.receivedAt());
    }

    /**
     * Moves the end of each vote where {@code plan} requires it, and writes the events.
     *
     * @return the new ends; the batch must be planned again with them
     */
    Map<UUID, Instant> moveEnds(BatchPlan plan, Instant now) throws SQLException {
        Map<UUID, Instant> ends = new HashMap<>();
        Set<Box> boxes = new LinkedHashSet<>();
        plan.recorded().stream()
                .map(BatchPlan.RecordedCast::cast)
                .filter(VoteEndMover::mayMoveTheEnd)
                .forEach(cast -> boxes.add(cast.box()));
        for (Box box : boxes) {
            Optional<WindowMoved> moved = move(box, plan, now);
            if (moved.isPresent()) {
                BoxRows.moveEnd(connection, moved.get());
                OutboxRows.insert(connection, List.of(moved.get().message()));
                LogRecordRows.append(connection, moved.get().logRecord());
                ends.put(box.proposalId(), moved.get().endsAt());
            }
        }
        return ends;
    }

    private Optional<WindowMoved> move(Box box, BatchPlan plan, Instant now) throws SQLException {
        Electorate frozen = ElectorateRows.find(connection, box.proposalId()).orElseThrow();
        VoteEndRules rules =
                new VoteEndRules(
                        box,
                        RepresentedVoterRows.eligibility(connection, box, frozen),
                        TallyRows.running(connection, box));
        if (reason(rules, frozen, plan).isEmpty()) {
            return Optional.empty();
        }
        Cause cause = cause(box, rules, frozen);
        return end(box, cause)
                .map(end ->
                        new WindowMoved(box.proposalId(), box.spaceId(), end, cause.reason(), now));
    }

    private Optional<WindowMoved.Reason> reason(
            VoteEndRules rules, Electorate frozen, BatchPlan plan) throws SQLException {
        List<UUID> voters =
                plan.recorded().stream()
                        .map(BatchPlan.RecordedCast::cast)
                        .filter(cast -> cast.box().equals(rules.box()))
                        .map(SubmittedBallot::voterId)
                        .toList();
        return rules.reasonToMove(
                plan,
                RepresentedVoterRows.eligibilityAfter(connection, rules.box(), frozen, voters));
    }

    /**
     * The reason why an end moves.
     *
     * @param castAt when the last of the ballots that cause it was received
     */
    private record Cause(Instant castAt, WindowMoved.Reason reason) {}

    /**
     * Finds the shortest prefix of the batch that moves the end; the whole batch is known to do so.
     * The queue order may differ from the order of receipt, so the end is set after the ballot that
     * was received last. Otherwise ballots that count would be too late.
     */
    private Cause cause(Box box, VoteEndRules rules, Electorate frozen) throws SQLException {
        for (int i = 0; i < batch.size(); i++) {
            SubmittedBallot cast = batch.get(i);
            if (cast.box().equals(box)) {
                BatchPlan until = BatchPlan.of(batch.subList(0, i + 1), facts);
                Optional<WindowMoved.Reason> reason = reason(rules, frozen, until);
                if (reason.isPresent()) {
                    return new Cause(lastReceived(until, box), reason.get());
                }
            }
        }
        throw new IllegalStateException(
                "the whole batch moves the end of the vote, but no ballot in it does");
    }

    private static Instant lastReceived(BatchPlan plan, Box box) {
        return plan.recorded().stream()
                .map(BatchPlan.RecordedCast::cast)
                .filter(cast -> cast.box().equals(box))
                .map(SubmittedBallot::receivedAt)
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    private Optional<Instant> end(Box box, Cause cause) throws SQLException {
        BoxStatus row = Objects.requireNonNull(facts.boxes().get(box.proposalId()));
        return switch (cause.reason()) {
            case EXTENDED ->
                    isInExtensionWindow(box, cause.castAt())
                                    && row.endsAt().equals(box.scheduledEnd())
                            ? Optional.of(cause.castAt().plus(extension(box)))
                            : Optional.empty();
            case CHAIR -> throw new IllegalStateException("a ballot cannot act as the chair");
            case DECIDED, SUPER_QUORUM ->
                    Optional.of(afterAll(box, cause.castAt()))
                            .filter(end -> end.isBefore(row.endsAt()));
        };
    }

    /**
     * Just after the given instant and after all ballots that are counted already: clocks of other
     * instances may be ahead. Where a vote may end early, ballots cannot be replaced, so it is
     * enough to look at first ballots.
     */
    private Instant afterAll(Box box, Instant cause) throws SQLException {
        Instant last =
                TallyRows.lastFirstCast(connection, box.proposalId())
                        .filter(counted -> counted.isAfter(cause))
                        .orElse(cause);
        return last.plusNanos(1_000);
    }

    private static boolean isInExtensionWindow(Box box, Instant receivedAt) {
        return !extension(box).isZero()
                && !receivedAt.isBefore(box.scheduledEnd().minus(extension(box)));
    }

    private static Duration extension(Box box) {
        return Duration.ofSeconds(box.rules().ending().extensionSeconds());
    }
}
