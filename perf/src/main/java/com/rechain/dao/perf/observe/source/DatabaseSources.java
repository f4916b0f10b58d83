package com.rechain.dao.perf.observe.source;

import com.rechain.dao.perf.platform.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The counters of the database servers. Counters that a server does not have are left out. */
public final class DatabaseSources {
    private static final String STATUS =
            """
            SHOW GLOBAL STATUS WHERE Variable_name IN (
              'Threads_connected', 'Threads_running', 'Max_used_connections', 'Questions', 'Com_commit', 'Com_rollback', 'Slow_queries',
              'Innodb_row_lock_waits', 'Innodb_row_lock_time', 'Innodb_row_lock_current_waits', 'Innodb_data_fsyncs',
              'Innodb_os_log_fsyncs', 'Innodb_data_written', 'Innodb_buffer_pool_reads',
              'Innodb_buffer_pool_read_requests', 'Innodb_deadlocks', 'Select_scan', 'Select_full_join',
              'Sort_merge_passes', 'Handler_read_rnd_next', 'Rows_read', 'Rows_sent', 'Created_tmp_disk_tables')\
            """;

    private static final String WAITING =
            """
            SELECT 'users', COUNT(*) FROM users.outbox
            UNION ALL SELECT 'proposals', COUNT(*) FROM proposals.outbox
            UNION ALL SELECT 'voting', COUNT(*) FROM voting.outbox\
            """;

    private static final List<String> MARIADB =
            List.of(
                    """
                    SELECT CONCAT('table_rows_read{table=', table_schema, '.', table_name, '}'), rows_read
                    FROM information_schema.table_statistics
                    WHERE table_schema IN ('users', 'proposals', 'voting', 'notifications', 'media')\
                    """,
                    """
                    SELECT CONCAT('index_rows_read{index=', table_schema, '.', table_name, '.', index_name, '}'), rows_read
                    FROM information_schema.index_statistics
                    WHERE table_schema IN ('users', 'proposals', 'voting', 'notifications', 'media')\
                    """);
    private static final List<String> MYSQL =
            List.of(
                    """
                    SELECT CONCAT('table_rows_read{table=', object_schema, '.', object_name, '}'), count_fetch
                    FROM performance_schema.table_io_waits_summary_by_table
                    WHERE object_schema IN ('users', 'proposals', 'voting', 'notifications', 'media')\
                    """,
                    """
                    SELECT CONCAT('index_rows_read{index=', object_schema, '.', object_name, '.', index_name, '}'), count_fetch
                    FROM performance_schema.table_io_waits_summary_by_index_usage
                    WHERE object_schema IN ('users', 'proposals', 'voting', 'notifications', 'media') AND index_name IS NOT NULL\
                    """);

    private DatabaseSources() {}

    /** The status of the primary, the events in its outboxes, and the rows read by table. */
    public static List<MetricSource> ofPrimary(Connection primary) throws SQLException {
        return List.of(
                new MetricSource("", "database", () -> read(primary, List.of(STATUS))),
                new MetricSource("", "outbox", () -> read(primary, List.of(WAITING))),
                tables("primary", primary));
    }

    /** The status of the replica, and the rows read by table. */
    public static List<MetricSource> ofReplica(Connection replica) throws SQLException {
        return List.of(
                new MetricSource("", "replica", () -> read(replica, List.of(STATUS))),
                tables("replica", replica));
    }

    /**
     * Rows read per table and per index; the difference is the rows read by table scans. MariaDB
     * counts them once {@code userstat} is on, MySQL in its performance schema.
     */
    private static MetricSource tables(String name, Connection server) throws SQLException {
        if (!server.getMetaData().getDatabaseProductVersion().contains("MariaDB")) {
            return new MetricSource("tables", name, () -> read(server, MYSQL));
        }
        try {
            Sql.on(server).execute("SET GLOBAL userstat = 1");
        } catch (Sql.Failure _) {
            // A read-only account cannot enable userstat; the statistics may then be empty.
        }
        return new MetricSource("tables", name, () -> read(server, MARIADB));
    }

    private static Map<String, Double> read(Connection server, List<String> queries) {
        Map<String, Double> figures = new HashMap<>();
        for (String query : queries) {
            Sql.on(server)
                    .list(
                            query,
                            row -> Map.entry(row.getString(1), Double.valueOf(row.getString(2))))
                    .forEach(figure -> figures.put(figure.getKey(), figure.getValue()));
        }
        return figures;
    }
}
