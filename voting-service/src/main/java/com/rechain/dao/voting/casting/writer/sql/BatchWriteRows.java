package com.rechain.dao.voting.casting.writer.sql;

import com.rechain.dao.platform.background.event.outbox.OutboxMessage;
import com.rechain.dao.platform.background.event.outbox.OutboxRows;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.log.LogEntry;
import com.rechain.dao.voting.box.ballot.KeyedRequest;
import com.rechain.dao.voting.box.ballot.Receipt;
import com.rechain.dao.voting.box.ballot.WalletSignature;
import com.rechain.dao.voting.casting.writer.decision.BatchEvents;
import com.rechain.dao.voting.casting.writer.decision.BatchPlan;
import com.rechain.dao.voting.casting.writer.decision.BatchPlan.Counter;
import com.rechain.dao.voting.casting.writer.decision.BatchPlan.IdempotencyKeyUse;
import com.rechain.dao.voting.casting.writer.decision.BatchPlan.NewCurrentBallot;
import com.rechain.dao.voting.casting.writer.decision.BatchPlan.RecordedCast;
import com.rechain.dao.voting.log.store.LogQueueRows;
import com.rechain.dao.voting.secret.election.SecretBallotRows;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes a decided batch of ballots in one round trip, with one statement per kind of row. */
final class BatchWriteRows {
    private static final String INSERT_REVISION =
            "INSERT INTO ballot_revision (proposal_id, voter_id, revision, choice, weight, reason, nonce, ballot_hash, cast_at, receipt, address, signature) VALUES ";
    private static final String INSERT_BALLOT =
            "INSERT INTO ballot (proposal_id, voter_id, revision, choice, weight, reason_hash, ballot_hash, cast_at) VALUES ";

    // Replaces ballots with an upsert, so that one statement handles many. cast_at is kept: lists
    // are sorted by it, and a ballot must not move while clients page through them. The current
    // revision's time is in ballot_revision. The lock on the voter's entry prevents concurrent
    // replacements; the key of ballot_revision would reject them too.
    private static final String REPLACING =
            """
             ON DUPLICATE KEY UPDATE revision = VALUES(revision), choice = VALUES(choice), weight = VALUES(weight),
                reason_hash = VALUES(reason_hash), ballot_hash = VALUES(ballot_hash)\
            """;

    // A separate statement, so that ballots without a proxy do not pay for it. It also updates
    // cast_at, by which the count finds paper ballots. That disturbs no paging, because a meeting's
    // ballots are not listed before its result.
    private static final String UPDATE_SENDER =
            "UPDATE ballot SET cast_by = ?, cast_at = ? WHERE proposal_id = ? AND voter_id = ?";

    /** An upsert counts 2 for a row that it updated, and 1 for a row that it inserted. */
    private static final int AFFECTED_PER_UPDATE = 2;

    private static final String INSERT_COUNTER =
            "INSERT INTO tally_counter (proposal_id, choice, shard, weight, ballots) VALUES ";
    private static final String ADDING =
            " ON DUPLICATE KEY UPDATE weight = weight + VALUES(weight), ballots = ballots + VALUES(ballots)";
    private static final String INSERT_IDEMPOTENCY_KEY =
            "INSERT INTO idempotency_key (scope_id, caller_id, request_key, request_hash, status, body, created_at) VALUES ";

    private BatchWriteRows() {}

    static void write(Connection connection, BatchPlan plan, int shard, Instant now)
            throws SQLException {
        List<Sql> statements = new ArrayList<>();
        List<Receipt> replacements =
                receipts(plan.newCurrentBallots(), current -> current.replaces() > 0);
        add(statements, INSERT_REVISION, plan.recorded(), BatchWriteRows::revision, "");
        int replaceStatementIndex = statements.size();
        add(statements, INSERT_BALLOT, replacements, BatchWriteRows::ballot, REPLACING);
        add(
                statements,
                INSERT_BALLOT,
                receipts(plan.newCurrentBallots(), current -> current.replaces() == 0),
                BatchWriteRows::ballot,
                "");
        plan.recorded().forEach(ballot -> encrypted(ballot).ifPresent(statements::add));
        plan.changesOfSender().forEach(receipt -> statements.add(sender(receipt)));
        List<Sql> last = consequences(plan, shard, now);
        // Delegated weight is taken back (overrides) only after the ballots are written. Counters
        // go last, because all writers contend for their locks.
        boolean hasOverrides = !plan.overrides().endedFlows().isEmpty();
        int[] affected =
                send(
                        connection,
                        hasOverrides
                                ? statements
                                : Stream.concat(statements.stream(), last.stream()).toList());
        if (!replacements.isEmpty()
                && affected[replaceStatementIndex] != AFFECTED_PER_UPDATE * replacements.size()) {
            throw new SQLException("a ballot was missing although its voter's entry was locked");
        }
        if (hasOverrides) {
            DelegationOverrideRows.write(connection, plan.overrides());
            send(connection, last);
        }
    }

    /** The statements for counters, outbox events, log entries and idempotency keys. */
    private static List<Sql> consequences(BatchPlan plan, int shard, Instant now) {
        List<Sql> statements = new ArrayList<>();
        if (!plan.recorded().isEmpty()) {
            add(
                    statements,
                    INSERT_COUNTER,
                    plan.counters().entrySet(),
                    change -> counter(change.getKey(), shard, change.getValue()),
                    ADDING);
            List<OutboxMessage> events = BatchEvents.of(plan);
            if (!events.isEmpty()) {
                statements.add(OutboxRows.inserting(events));
            }
            statements.add(LogQueueRows.adding(logEntries(plan.recorded())));
        }
        add(statements, INSERT_IDEMPOTENCY_KEY, plan.usedKeys(), used -> key(used, now), "");
        return statements;
    }

    private static int[] send(Connection connection, List<Sql> statements) throws SQLException {
        return statements.isEmpty() ? new int[0] : Sql.updateAll(connection, statements);
    }

    private static <T> void add(
            List<Sql> statements,
            String insert,
            Collection<T> rows,
            Function<T, List<@Nullable Object>> columns,
            String end) {
        if (!rows.isEmpty()) {
            statements.add(Sql.of(insert).rows(rows, columns).add(end));
        }
    }

    private static List<LogEntry> logEntries(List<RecordedCast> ballots) {
        return ballots.stream()
                .map(RecordedCast::receipt)
                .flatMap(receipt ->
                        Stream.of(
                                new LogEntry(receipt.proposalId(), receipt.labelHash()),
                                new LogEntry(receipt.proposalId(), receipt.ballotHash())))
                .toList();
    }

    private static List<@Nullable Object> revision(RecordedCast ballot) {
        Receipt receipt = ballot.receipt();
        WalletSignature signature = ballot.cast().signature();
        return Sql.row(
                receipt.proposalId(),
                receipt.voterId(),
                receipt.revision(),
                receipt.choice(),
                receipt.weight(),
                ballot.cast().reason(),
                bytes(receipt.nonce()),
                bytes(receipt.ballotHash()),
                receipt.castAt(),
                receipt.canonical(),
                signature == null ? null : signature.voter().bytes(),
                signature == null ? null : signature.bytes());
    }

    private static List<@Nullable Object> ballot(Receipt receipt) {
        return Sql.row(
                receipt.proposalId(),
                receipt.voterId(),
                receipt.revision(),
                receipt.choice(),
                receipt.weight(),
                bytes(receipt.reasonHash()),
                bytes(receipt.ballotHash()),
                receipt.castAt());
    }

    private static Sql sender(Receipt receipt) {
        return Sql.of(UPDATE_SENDER)
                .with(receipt.castBy(), receipt.castAt(), receipt.proposalId(), receipt.voterId());
    }

    private static Optional<Sql> encrypted(RecordedCast ballot) {
        return Optional.ofNullable(ballot.cast().encrypted())
                .map(text ->
                        SecretBallotRows.putting(
                                ballot.receipt().proposalId(), ballot.receipt().voterId(), text));
    }

    private static List<@Nullable Object> counter(Counter counter, int shard, Count change) {
        return Sql.row(
                counter.proposalId(), counter.choice(), shard, change.weight(), change.ballots());
    }

    /**
     * The scope is the proposal, so that the rows of a ballot's transaction are all in one shard.
     */
    private static List<@Nullable Object> key(IdempotencyKeyUse used, Instant now) {
        KeyedRequest request = used.request();
        return Sql.row(
                request.proposalId(),
                request.voterId(),
                request.key(),
                bytes(request.requestHash()),
                200,
                used.receipt(),
                now);
    }

    private static List<Receipt> receipts(
            List<NewCurrentBallot> currents, Predicate<NewCurrentBallot> which) {
        return currents.stream().filter(which).map(NewCurrentBallot::receipt).toList();
    }

    private static byte @Nullable [] bytes(@Nullable String hex) {
        return hex == null ? null : HexFormat.of().parseHex(hex);
    }
}
