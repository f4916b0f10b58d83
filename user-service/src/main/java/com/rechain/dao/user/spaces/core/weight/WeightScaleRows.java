package com.rechain.dao.user.spaces.core.weight;

import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.platform.storage.sql.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.UUID;

/** Reads and writes a space's current and past weight scales (decimals and unit). */
public final class WeightScaleRows {
    private static final String CURRENT =
            "SELECT weight_decimals, weight_unit FROM space WHERE id = ?";
    private static final String SCALE_AT =
            """
            SELECT weight_decimals, weight_unit FROM weight_scale
            WHERE space_id = ? AND effective_at <= ? ORDER BY effective_at DESC LIMIT 1\
            """;
    private static final String APPEND =
            "INSERT INTO weight_scale (space_id, effective_at, weight_decimals, weight_unit) VALUES (?, ?, ?, ?)";

    private WeightScaleRows() {}

    /** The present scale. It cannot change while the caller holds the lock of the roster. */
    public static WeightScale current(Connection connection, UUID spaceId) throws SQLException {
        return read(connection, CURRENT, spaceId);
    }

    /**
     * Reads the current scale with a shared lock that lasts until the transaction ends. For callers
     * that write weights without the roster lock.
     */
    public static WeightScale lockShared(Connection connection, UUID spaceId) throws SQLException {
        return read(connection, CURRENT + " LOCK IN SHARE MODE", spaceId);
    }

    /** Reads the current scale with an exclusive lock; waits for callers of {@link #lockShared}. */
    public static WeightScale lock(Connection connection, UUID spaceId) throws SQLException {
        return read(connection, CURRENT + " FOR UPDATE", spaceId);
    }

    /** The scale of the weights that the ledger has for {@code at}. */
    public static WeightScale at(Connection connection, UUID spaceId, Instant at)
            throws SQLException {
        return Sql.of(SCALE_AT, spaceId, at)
                .first(connection, WeightScale::read)
                .orElse(WeightScale.PLAIN);
    }

    /** Records a scale. Needs the lock of the roster. */
    public static int append(
            Connection connection, UUID spaceId, Instant effectiveAt, WeightScale scale)
            throws SQLException {
        return Sql.of(APPEND, spaceId, effectiveAt, scale.decimals(), scale.unit())
                .update(connection);
    }

    private static WeightScale read(Connection connection, String query, UUID spaceId)
            throws SQLException {
        return Sql.of(query, spaceId)
                .first(connection, WeightScale::read)
                .orElse(WeightScale.PLAIN);
    }
}
