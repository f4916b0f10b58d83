package com.rechain.dao.user.spaces.core.roster.export;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.spaces.core.roster.export.RosterView.Entry;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Reads the former members of a space and those with a role above member, for other services. */
@ApplicationScoped
class RosterExport {
    private static final String PAGE =
            """
            SELECT account_id, role, state = 'ACTIVE' AS active FROM membership
            WHERE space_id = ? AND account_id > ? AND (role <> 'MEMBER' OR state <> 'ACTIVE')
            ORDER BY account_id LIMIT ?\
            """;

    private final Primary primary;

    RosterExport(Primary primary) {
        this.primary = primary;
    }

    /** Returns up to {@code limit} entries with ids above {@code after}. */
    RosterView page(UUID spaceId, @Nullable UUID after, int limit) {
        Sql select = Sql.of(PAGE, spaceId, after == null ? Ids.BEFORE_ALL : after, limit);
        List<Entry> entries = select.list(primary, RosterExport::entry);
        return new RosterView(entries, entries.size() < limit ? null : entries.getLast().userId());
    }

    private static Entry entry(ResultSet row) throws SQLException {
        return new Entry(
                Columns.id(row, 1), SpaceRole.valueOf(row.getString(2)), row.getBoolean(3));
    }
}
