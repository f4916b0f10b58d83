package com.rechain.dao.user.spaces.core.roster;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.shared.text.NameSearch;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Reads members with their names and current weights, over a connection to the primary or the
 * replica.
 */
public final class MemberRows {
    private static final String MEMBER =
            """
            SELECT m.account_id, a.handle, a.display_name, a.avatar, a.home_space_id, m.role, m.joined_at, %s AS weight
            FROM membership m FORCE INDEX (PRIMARY) STRAIGHT_JOIN account a ON a.id = m.account_id
            WHERE m.space_id = ? AND m.state = 'ACTIVE'\
            """
                    .formatted(WeightLedger.CURRENT_WEIGHT);
    private static final String ONE = MEMBER + " AND m.account_id = ?";

    private MemberRows() {}

    public static Optional<MemberView> find(Connection connection, UUID spaceId, UUID accountId)
            throws SQLException {
        return Sql.of(ONE, spaceId, accountId).first(connection, MemberRows::view);
    }

    /**
     * Up to {@code limit} members with ids above {@code after}, by id.
     *
     * @param search null for members with any name
     */
    public static List<MemberView> list(
            Connection connection, UUID spaceId, @Nullable NameSearch search, UUID after, int limit)
            throws SQLException {
        Sql page = Sql.of(MEMBER, spaceId).add(" AND m.account_id > ?", after);
        if (search != null) {
            page.add(search.condition("a.display_name", "a.handle"));
        }
        return page.add(" ORDER BY m.account_id LIMIT ?", limit).list(connection, MemberRows::view);
    }

    private static MemberView view(ResultSet row) throws SQLException {
        return new MemberView(
                Columns.id(row, "account_id"),
                row.getString("handle"),
                row.getString("display_name"),
                row.getString("avatar"),
                SpaceRole.valueOf(row.getString("role")),
                WeightLedger.weight(row),
                Columns.instant(row, "joined_at"),
                row.getBytes("home_space_id") == null ? null : true);
    }
}
