package com.rechain.dao.proposal.search.query;

import com.rechain.dao.platform.cache.response.PreparedResponse;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collections;
import java.util.Optional;
import java.util.function.Function;

/** Finds the next instant at which the state of any proposal changes without an event. */
public final class NextStateChange {
    // Each part reads the first entry of an index range: by start, by end, by the end of the
    // challenge period and by expiry.
    private static final String NEXT =
            """
            SELECT MIN(boundary.at) AS next FROM (
              SELECT MIN(p.starts_at) AS at FROM proposal p
              WHERE p.status = 'PUBLISHED' AND p.started_at IS NULL AND p.starts_at > ?
              UNION ALL
              SELECT MIN(p.electorate_ready_at) FROM proposal p
              WHERE p.status = 'PUBLISHED' AND p.started_at IS NULL AND p.electorate_ready_at > ?
              UNION ALL
              (SELECT p.ends_at FROM proposal p
               WHERE p.status = 'PUBLISHED' AND p.ends_at > ? ORDER BY p.ends_at LIMIT 1)
              UNION ALL
              SELECT MIN(p.challenge_ends_at) FROM proposal p
              WHERE p.status = 'TIMELOCKED' AND p.challenge_ends_at > ?
              UNION ALL
              SELECT MIN(p.expires_at) FROM proposal p
              WHERE p.status = 'TIMELOCKED' AND p.expires_at > ?
              UNION ALL
              SELECT MIN(p.expires_at) FROM proposal p
              WHERE p.status = 'FALTERED' AND p.expires_at > ?
            ) boundary\
            """;
    private static final int PARTS = 6;

    private NextStateChange() {}

    /**
     * The first such instant after {@code now}; {@link PreparedResponse#FOREVER} if there is none.
     */
    public static Instant after(Connection connection, Instant now) throws SQLException {
        return Sql.of(NEXT, Collections.nCopies(PARTS, now).toArray())
                .first(connection, row -> Optional.ofNullable(Columns.instantOrNull(row, "next")))
                .flatMap(Function.identity())
                .orElse(PreparedResponse.FOREVER);
    }
}
