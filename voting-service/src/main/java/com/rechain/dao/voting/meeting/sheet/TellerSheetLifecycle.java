package com.rechain.dao.voting.meeting.sheet;

import com.rechain.dao.platform.background.event.outbox.Outbox;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.runtime.failure.RetryLog;
import com.rechain.dao.platform.storage.clock.PrimaryTime;
import com.rechain.dao.platform.storage.replica.freshness.CallerWriteTimes;
import com.rechain.dao.platform.storage.sql.AfterCommit;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.SqlFunction;
import com.rechain.dao.tally.meeting.Journal;
import com.rechain.dao.tally.meeting.Urn;
import com.rechain.dao.tally.record.MeetingRecords;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.voting.VotingProblem;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxRows;
import com.rechain.dao.voting.box.BoxStatus;
import com.rechain.dao.voting.box.meeting.MeetingFloorState;
import com.rechain.dao.voting.box.paper.PaperCount;
import com.rechain.dao.voting.box.paper.Sheet;
import com.rechain.dao.voting.box.paper.TellerSheetRows;
import com.rechain.dao.voting.box.paper.UncountedPaper;
import com.rechain.dao.voting.box.paper.UrnCount;
import com.rechain.dao.voting.casting.writer.sql.PaperBallotRows;
import com.rechain.dao.voting.counting.closing.VoteCloser;
import com.rechain.dao.voting.log.store.LogRecordRows;
import com.rechain.dao.voting.meeting.floor.OutcomeReporter;
import com.rechain.dao.voting.meeting.vote.MeetingEnding;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jboss.logging.Logger;

/**
 * Moves a sheet of paper ballots through the two-person rule: one officer hands it over, and a
 * second confirms it. It can also be waived, to count without paper. Each step locks the box, is
 * idempotent, and returns an error if it is refused.
 *
 * <p>One officer alone can waive only a sheet that never had a row. Any other sheet must be
 * emptied, handed over and confirmed.
 */
@ApplicationScoped
class TellerSheetLifecycle {

    private static final Logger LOG = Logger.getLogger(TellerSheetLifecycle.class);

    private final Primary primary;
    private final MeetingEnding ending;
    private final VoteCloser closer;
    private final OutcomeReporter outcomes;
    private final Outbox outbox;
    private final CallerWriteTimes writes;
    private final PrimaryTime time;
    private final Clock clock;

    TellerSheetLifecycle(
            Primary primary,
            MeetingEnding ending,
            VoteCloser closer,
            OutcomeReporter outcomes,
            Outbox outbox,
            CallerWriteTimes writes,
            PrimaryTime time,
            Clock clock) {
        this.primary = primary;
        this.ending = ending;
        this.closer = closer;
        this.outcomes = outcomes;
        this.outbox = outbox;
        this.writes = writes;
        this.time = time;
        this.clock = clock;
    }

    Optional<Problem> handOver(Box box, MeetingFloorState floor, UUID officer, int version) {
        return primary.transact(connection -> {
            TellerSheetFacts facts = lock(connection, box, floor.journal());
            Optional<Problem> refusal =
                    TellerSheetRefusals.unlessCurrentVersion(facts.sheet(), version);
            if (refusal.isPresent() || facts.sheet().handedOver()) {
                return refusal;
            }
            refusal =
                    facts.isEmptied() && floor.meeting().officers().leads(officer)
                            ? TellerSheetRefusals.unlessAwaited(facts.status())
                            : facts.unlessComplete();
            if (refusal.isEmpty()) {
                TellerSheetRows.put(
                        connection, box.proposalId(), facts.sheet().handedOverBy(officer));
            }
            return refusal;
        });
    }

    Optional<Problem> confirm(Box box, MeetingFloorState floor, UUID officer, int version) {
        return transactAndCount(
                box,
                floor,
                connection -> {
                    TellerSheetFacts facts = lock(connection, box, floor.journal());
                    Optional<Problem> refusal =
                            unlessSecondOfficer(facts.sheet(), officer, version);
                    if (refusal.isPresent()
                            || facts.confirmedBy() != null
                            || facts.sheet().waived()) {
                        return refusal;
                    }
                    refusal =
                            facts.isEmptied()
                                    ? TellerSheetRefusals.unlessAwaited(facts.status())
                                    : facts.unlessComplete();
                    if (refusal.isEmpty()) {
                        UncountedPaper uncounted =
                                facts.isEmptied()
                                        ? storeWaiver(connection, facts, officer)
                                        : storeBallots(connection, facts, officer);
                        ending.makeFinal(
                                connection, box, facts.status(), floor.desk().file(), uncounted);
                    }
                    return refusal;
                });
    }

    Optional<Problem> waive(Box box, MeetingFloorState floor, UUID officer) {
        return transactAndCount(
                box,
                floor,
                connection -> {
                    BoxStatus status = BoxRows.lock(connection, box.proposalId()).orElseThrow();
                    Sheet sheet = TellerSheetRows.find(connection, box.proposalId());
                    boolean hasRows = TellerSheetRows.size(connection, box.proposalId()) > 0;
                    if (TellerSheetRefusals.isFinal(status) && !hasRows) {
                        return Optional.empty();
                    }
                    boolean canCount = hasRows && !UrnCount.hasTooFewOnline(connection, box);
                    Optional<Problem> refusal =
                            TellerSheetRefusals.unlessAwaited(status)
                                    .or(() ->
                                            TellerSheetRefusals.unlessUnused(
                                                    canCount, hasRows || sheet.isCorrected()));
                    if (refusal.isEmpty()) {
                        TellerSheetRows.put(connection, box.proposalId(), sheet.waivedBy(officer));
                        ending.makeFinal(
                                connection,
                                box,
                                status,
                                floor.desk().file(),
                                UncountedPaper.ofUnused(officer));
                    }
                    return refusal;
                });
    }

    private Optional<Problem> transactAndCount(
            Box box, MeetingFloorState floor, SqlFunction<Connection, Optional<Problem>> step) {
        Optional<Problem> refusal = primary.transact(step);
        if (refusal.isEmpty()) {
            closer.countNow(box.proposalId());
            try {
                outcomes.report(floor);
            } catch (RuntimeException e) {
                // Not fatal: the result's event reports it later.
                RetryLog.failedTo("report the result of " + box.proposalId(), LOG, e);
            }
        }
        return refusal;
    }

    private static TellerSheetFacts lock(Connection connection, Box box, Journal journal)
            throws SQLException {
        return TellerSheetFacts.read(
                connection, box, BoxRows.lock(connection, box.proposalId()).orElseThrow(), journal);
    }

    private static Optional<Problem> unlessSecondOfficer(Sheet sheet, UUID officer, int version) {
        return TellerSheetRefusals.unlessCurrentVersion(sheet, version)
                .or(() ->
                        TellerSheetRefusals.when(
                                !sheet.handedOver(),
                                VotingProblem.SHEET_NOT_HANDED_OVER,
                                "An officer must hand the sheet over first."))
                .or(() ->
                        TellerSheetRefusals.when(
                                officer.equals(sheet.enteredBy()),
                                VotingProblem.SECOND_OFFICER_NEEDED,
                                "You have handed this sheet over. Another officer must confirm it."));
    }

    private static UncountedPaper storeWaiver(
            Connection connection, TellerSheetFacts facts, UUID confirmedBy) throws SQLException {
        UUID askedBy = Objects.requireNonNull(facts.sheet().enteredBy());
        TellerSheetRows.put(
                connection, facts.status().proposalId(), facts.sheet().waivedBy(askedBy));
        return new UncountedPaper(facts.rowsOtherThan(List.of()), List.of(askedBy, confirmedBy));
    }

    private UncountedPaper storeBallots(
            Connection connection, TellerSheetFacts facts, UUID confirmedBy) throws SQLException {
        // Never before the end: the clock of the instance that closed the box may be ahead.
        Instant at =
                Collections.max(
                        List.of(
                                clock.instant().truncatedTo(ChronoUnit.MICROS),
                                facts.status().endsAt()));
        Set<UUID> counted = facts.check().weights(facts.lines()).keySet();
        Map<UUID, String> choices = new TreeMap<>();
        facts.lines().stream()
                .filter(line -> counted.contains(line.voterId()))
                .forEach(line ->
                        choices.put(line.voterId(), Objects.requireNonNullElse(line.choice(), "")));
        String hash = LogRecordRows.append(connection, logRecord(facts, choices, confirmedBy, at));
        if (facts.sheet().urn() != null) {
            choices.replaceAll((_, _) -> Urn.choice(hash));
        }
        PaperBallotRows.write(connection, facts.check().box(), choices, at);
        AfterCommit.run(() -> announce(counted));
        Set<UUID> removed = facts.rowsOtherThan(counted);
        facts.setAside().forEach(removed::remove);
        return new UncountedPaper(removed, List.of());
    }

    private static VoteRecord logRecord(
            TellerSheetFacts facts, Map<UUID, String> choices, UUID confirmedBy, Instant at) {
        UUID proposalId = facts.status().proposalId();
        UUID enteredBy = Objects.requireNonNull(facts.sheet().enteredBy());
        Urn urn = facts.sheet().urn();
        VoteRecord sheet =
                urn == null
                        ? MeetingRecords.paper(
                                proposalId, enteredBy, confirmedBy, at, choices, facts.setAside())
                        : MeetingRecords.urn(
                                proposalId, enteredBy, confirmedBy, at, choices.keySet(), urn);
        return sheet.with(
                "way",
                facts.sheet().isShowOfHands()
                        ? PaperCount.PaperWay.HANDS
                        : PaperCount.PaperWay.PAPER);
    }

    /** Wakes the outbox relay, and records a write per voter so that their cached lists refresh. */
    private void announce(Set<UUID> voters) {
        outbox.notifyInserted();
        long committed = time.latest();
        CompletableFuture.allOf(
                        voters.stream()
                                .map(voter -> writes.recordWrite(voter, committed))
                                .toArray(CompletableFuture<?>[]::new))
                .join();
    }
}
