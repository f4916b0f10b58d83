package com.rechain.dao.user.spaces.voting.delegation.ranking;

import static com.rechain.dao.platform.cache.response.PreparedResponse.FOREVER;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.power.Occasion;
import com.rechain.dao.tally.power.Scope;
import com.rechain.dao.user.spaces.voting.delegation.DelegationRows;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Adds up in the database how much weight each delegate receives. */
final class DelegateRankingRows {
    // Only the narrowest scope of each delegator counts, as in Occasion#inForce. Weight is divided
    // as in Apportionment. Read the subqueries from the inside out: "lost" is a part's remainder
    // after rounding down, and "turn" is the order in which parts get the leftover units.
    private static final String TOP_DELEGATES =
            """
            SELECT delegate_id, COUNT(*) AS delegators, SUM(amount) AS received, MIN(MIN(expires_at)) OVER () AS first_expiry
            FROM (
                SELECT delegate_id, expires_at,
                    FLOOR(weight * basis_points / 10000) + (turn + (kept > lost) <= (all_lost + kept) / 10000) AS amount
                FROM (
                    SELECT delegate_id, expires_at, weight, basis_points, lost,
                        MOD(weight * (10000 - SUM(basis_points) OVER (PARTITION BY delegator_id)), 10000) AS kept,
                        SUM(lost) OVER (PARTITION BY delegator_id) AS all_lost,
                        ROW_NUMBER() OVER (PARTITION BY delegator_id
                            ORDER BY lost DESC, SHA2(CONCAT(delegator_id, delegate_id), 256)) AS turn
                    FROM (
                        SELECT live.delegator_id, live.delegate_id, live.expires_at, live.weight, live.basis_points,
                            MOD(live.weight * live.basis_points, 10000) AS lost,
                            RANK() OVER (PARTITION BY live.delegator_id ORDER BY FIELD(live.scope, %1$s)) AS place
                        FROM (%2$s) AS live) AS ranked
                    WHERE place = 1) AS parts) AS amounts
            GROUP BY delegate_id ORDER BY received DESC, delegate_id LIMIT ?\
            """;
    private static final String IS_USED =
            "SELECT 1 FROM delegation_set WHERE space_id = ? AND scope = ? LIMIT 1";

    private DelegateRankingRows() {}

    private record Received(DelegateView delegate, @Nullable Instant until) {}

    /** Whether a member of the space has ever delegated for exactly this scope. */
    static boolean isUsed(Connection connection, UUID spaceId, Scope scope) throws SQLException {
        return Sql.of(IS_USED, spaceId, scope.text()).exists(connection);
    }

    /**
     * The {@code limit} delegates who receive the most weight for an occasion. All committed
     * delegations count, even if this process's clock is slightly behind. {@code now} only decides
     * which have expired.
     */
    static DelegateRanking top(
            Connection connection, UUID spaceId, Occasion occasion, Instant now, int limit)
            throws SQLException {
        List<Scope> scopes = occasion.scopes();
        String placeholders = DelegationRows.placeholders(scopes);
        String live = DelegationRows.LIVE.formatted("scope IN (%s)".formatted(placeholders));
        Sql sql = Sql.of(TOP_DELEGATES.formatted(placeholders, live));
        scopes.forEach(scope -> sql.with(scope.text()));
        sql.with(FOREVER, spaceId, FOREVER);
        scopes.forEach(scope -> sql.with(scope.text()));
        sql.with(spaceId, now, FOREVER, FOREVER, limit);
        return ranking(sql.list(connection, DelegateRankingRows::received));
    }

    private static DelegateRanking ranking(List<Received> rows) {
        return new DelegateRanking(
                rows.stream().map(Received::delegate).toList(),
                rows.stream()
                        .map(Received::until)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(FOREVER));
    }

    private static Received received(ResultSet row) throws SQLException {
        return new Received(
                DelegateView.ofMember(
                        Columns.id(row, "delegate_id"),
                        row.getLong("delegators"),
                        row.getBigDecimal("received").toBigIntegerExact().toString()),
                Columns.instantOrNull(row, "first_expiry"));
    }
}
