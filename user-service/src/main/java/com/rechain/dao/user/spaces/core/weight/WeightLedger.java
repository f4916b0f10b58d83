package com.rechain.dao.user.spaces.core.weight;

import com.rechain.dao.platform.cache.Invalidations;
import com.rechain.dao.platform.cache.spec.Tags;
import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The append-only history of members' weights. It also provides the roster lock: every change to
 * the members of a space holds it until the commit, so those changes run one at a time.
 *
 * <p>Before a vote reads the weights at an instant, the ledger is settled through that instant:
 * every later change takes effect after it. So the weights at a settled instant never change, even
 * if the clocks of instances differ.
 */
@ApplicationScoped
public class WeightLedger {
    private static final String OPEN =
            "INSERT INTO roster (space_id, settled_through) VALUES (?, ?)";
    private static final String LOCK =
            "SELECT settled_through FROM roster WHERE space_id = ? FOR UPDATE";
    private static final String SETTLE =
            "UPDATE roster SET settled_through = GREATEST(settled_through, CAST(? AS DATETIME(6))) WHERE space_id = ?";
    private static final String JOIN_WITHOUT_WEIGHT =
            "SELECT join_without_weight, weight_decimals, weight_unit FROM space WHERE id = ?";
    private static final String APPEND =
            """
            INSERT INTO weight_checkpoint (space_id, account_id, effective_at, weight, source, set_by)
            VALUES (?, ?, ?, ?, ?, ?)\
            """;
    private static final String CHECKPOINT_AT =
            """
            SELECT account_id, effective_at, weight, source, set_by FROM weight_checkpoint
            WHERE space_id = ? AND account_id = ? AND effective_at <= ?
            ORDER BY effective_at DESC LIMIT 1\
            """;

    /**
     * An SQL expression: the current weight of the row {@code m} of {@code membership}. It is 0
     * without a checkpoint.
     */
    public static final String CURRENT_WEIGHT =
            """
            COALESCE((
                SELECT c.weight FROM weight_checkpoint c
                WHERE c.space_id = m.space_id AND c.account_id = m.account_id
                ORDER BY c.effective_at DESC LIMIT 1), 0)\
            """;

    private static final int BATCH = 1_000;

    private final Primary primary;
    private final Invalidations invalidations;
    private final Clock clock;

    WeightLedger(Primary primary, Invalidations invalidations, Clock clock) {
        this.primary = primary;
        this.invalidations = invalidations;
        this.clock = clock;
    }

    /**
     * The tag of cache entries that depend on the weights of a space. A new member has not
     * delegated anything yet, so joining invalidates nothing.
     */
    public static String tag(UUID spaceId) {
        return Tags.of("weights", spaceId);
    }

    /** Creates the ledger of a new space. */
    @Transactional(TxType.MANDATORY)
    public void open(UUID spaceId, Instant now) {
        Instant before = now.minus(1, ChronoUnit.MICROS);
        Sql.of(OPEN, spaceId, before).update(primary);
    }

    /**
     * Locks the roster of a space until the current transaction ends.
     *
     * @return when changes made under this lock take effect; empty if there is no such space
     */
    @Transactional(TxType.MANDATORY)
    public Optional<Instant> lock(UUID spaceId) {
        return Sql.of(LOCK, spaceId)
                .first(primary, row -> Columns.instant(row, "settled_through"))
                .map(this::nextEffectiveTime);
    }

    /** Like {@link #lock}, for a space that is known to exist. */
    @Transactional(TxType.MANDATORY)
    public Instant lockExisting(UUID spaceId) {
        return lock(spaceId)
                .orElseThrow(
                        () -> new IllegalStateException("space " + spaceId + " has no roster"));
    }

    /**
     * Appends checkpoints that take effect at {@code effectiveAt}. Needs the lock of the roster.
     */
    @Transactional(TxType.MANDATORY)
    public void append(UUID spaceId, Instant effectiveAt, List<WeightCheckpoint> checkpoints) {
        primary.call(connection -> {
            insert(connection, spaceId, checkpoints);
            return settle(connection, spaceId, effectiveAt);
        });
        if (checkpoints.stream().anyMatch(one -> one.source() != WeightSource.JOINED)) {
            invalidations.afterCommit(List.of(tag(spaceId)));
        }
    }

    /**
     * Waits for running changes, and makes sure that no later change takes effect at or before
     * {@code at}.
     *
     * @return false if there is no such space
     */
    public boolean settle(UUID spaceId, Instant at) {
        return primary.call(connection -> settle(connection, spaceId, at)) == 1;
    }

    /** The last checkpoint at or before {@code at}; empty if there is none. */
    public static Optional<WeightCheckpoint> at(
            Connection connection, UUID spaceId, UUID accountId, Instant at) throws SQLException {
        return Sql.of(CHECKPOINT_AT, spaceId, accountId, at)
                .first(connection, WeightLedger::checkpoint);
    }

    /** The weight that a space gives to a new member for whom no admin or invitation names one. */
    public static Weight defaultWeight(Connection connection, UUID spaceId) throws SQLException {
        return Sql.of(JOIN_WITHOUT_WEIGHT, spaceId)
                .first(
                        connection,
                        row ->
                                row.getBoolean(1)
                                        ? Weight.ZERO
                                        : new Weight(WeightScale.read(row).one()))
                .orElse(Weight.ONE);
    }

    /** Reads the column {@code weight} of a row. */
    public static Weight weight(ResultSet row) throws SQLException {
        return new Weight(row.getBigDecimal("weight").toBigIntegerExact());
    }

    private Instant nextEffectiveTime(Instant settled) {
        Instant now = clock.instant();
        return now.isAfter(settled) ? now : settled.plus(1, ChronoUnit.MICROS);
    }

    private static int settle(Connection connection, UUID spaceId, Instant at) throws SQLException {
        return Sql.of(SETTLE, at, spaceId).update(connection);
    }

    private static void insert(
            Connection connection, UUID spaceId, List<WeightCheckpoint> checkpoints)
            throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement(APPEND)) {
            for (int i = 0; i < checkpoints.size(); i++) {
                bind(insert, spaceId, checkpoints.get(i));
                insert.addBatch();
                if ((i + 1) % BATCH == 0) {
                    insert.executeBatch();
                }
            }
            insert.executeBatch();
        }
    }

    private static void bind(PreparedStatement insert, UUID spaceId, WeightCheckpoint checkpoint)
            throws SQLException {
        insert.setBytes(1, Ids.toBytes(spaceId));
        insert.setBytes(2, Ids.toBytes(checkpoint.accountId()));
        insert.setObject(3, Columns.dateTime(checkpoint.effectiveAt()));
        insert.setBigDecimal(4, new BigDecimal(checkpoint.weight().value()));
        insert.setString(5, checkpoint.source().name());
        insert.setBytes(6, Ids.toBytes(checkpoint.setBy()));
    }

    private static WeightCheckpoint checkpoint(ResultSet row) throws SQLException {
        return new WeightCheckpoint(
                Columns.id(row, "account_id"),
                Columns.instant(row, "effective_at"),
                weight(row),
                WeightSource.valueOf(row.getString("source")),
                Columns.id(row, "set_by"));
    }
}
