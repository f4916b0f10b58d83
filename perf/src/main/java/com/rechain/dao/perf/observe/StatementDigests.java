package com.rechain.dao.perf.observe;

import com.rechain.dao.perf.platform.Sql;
import java.sql.Connection;
import java.util.List;
import java.util.Map;

/** Reads the server's statement digests. */
public final class StatementDigests {
    private static final String MOST_EXPENSIVE =
            """
            SELECT schema_name, LEFT(digest_text, 300), count_star, sum_timer_wait / 1e9, sum_lock_time / 1e9,
                   sum_rows_examined, sum_rows_sent, sum_no_index_used
            FROM performance_schema.events_statements_summary_by_digest
            WHERE schema_name IN ('users', 'proposals', 'voting', 'notifications', 'media')
            ORDER BY sum_timer_wait DESC LIMIT 20\
            """;

    private StatementDigests() {}

    /**
     * The statements that took the most time since the server started; empty without a performance
     * schema.
     */
    public static List<Map<String, Object>> mostExpensive(Connection server) {
        try {
            return Sql.on(server)
                    .list(
                            MOST_EXPENSIVE,
                            row ->
                                    Map.of(
                                            "schema", row.getString(1),
                                            "statement", row.getString(2),
                                            "count", row.getLong(3),
                                            "millis", row.getDouble(4),
                                            "lockMillis", row.getDouble(5),
                                            "rowsExamined", row.getLong(6),
                                            "rowsSent", row.getLong(7),
                                            "withoutIndex", row.getLong(8)));
        } catch (Sql.Failure _) {
            return List.of();
        }
    }
}
