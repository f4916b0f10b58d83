package com.rechain.dao.e2e.budget;

import com.rechain.dao.devstack.backing.Database;
import com.rechain.dao.perf.platform.Sql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** What the services send to one database server, as the server itself logs it. */
final class GeneralLog implements AutoCloseable {
    private static final String READ =
            """
            SELECT SUBSTRING_INDEX(user_host, '[', 1), thread_id, CONVERT(argument USING utf8mb4), UNIX_TIMESTAMP(event_time)
            FROM mysql.general_log
            WHERE command_type = 'Query' AND user_host REGEXP '^(users|proposals|voting|notifications|media)'\
            """;

    private static final String SUPER_READ_ONLY =
            "SHOW GLOBAL VARIABLES WHERE Variable_name = 'super_read_only' AND Value = 'ON'";

    private final Connection connection;
    private final boolean isPrimary;
    private final boolean wasSuperReadOnly;

    GeneralLog(Database database, boolean isPrimary) throws SQLException {
        connection = database.connect();
        this.isPrimary = isPrimary;
        wasSuperReadOnly = !Sql.on(connection).list(SUPER_READ_ONLY, _ -> true).isEmpty();
        if (wasSuperReadOnly) {
            // A MySQL replica would refuse to clear its log. It stays read-only for the services.
            run("SET GLOBAL super_read_only = OFF");
        }
        run("SET sql_log_bin = 0");
        run("SET GLOBAL log_output = 'TABLE'");
        run("SET GLOBAL general_log = ON");
    }

    void clear() throws SQLException {
        run("TRUNCATE mysql.general_log");
    }

    double now() {
        return Sql.on(connection)
                .list("SELECT UNIX_TIMESTAMP(NOW(6))", row -> row.getDouble(1))
                .getFirst();
    }

    List<Statement> read() throws SQLException {
        List<Statement> found = new ArrayList<>();
        // MariaDB logs statements that were sent together as one row. MySQL logs a row for each,
        // and all but the last end with a semicolon.
        Map<Long, Integer> openTrips = new HashMap<>();
        try (var select = connection.createStatement();
                ResultSet row = select.executeQuery(READ)) {
            while (row.next()) {
                String logged = row.getString(3).strip();
                int trip =
                        Objects.requireNonNullElse(openTrips.remove(row.getLong(2)), row.getRow());
                if (logged.endsWith(";")) {
                    openTrips.put(row.getLong(2), trip);
                    logged = logged.substring(0, logged.length() - 1);
                }
                for (String text : logged.split(";\n", -1)) {
                    found.add(
                            new Statement(
                                    isPrimary,
                                    row.getString(1),
                                    row.getLong(2),
                                    trip,
                                    row.getDouble(4),
                                    text.strip()));
                }
            }
        }
        return found;
    }

    @Override
    public void close() throws SQLException {
        try (connection) {
            run("SET GLOBAL general_log = OFF");
            if (wasSuperReadOnly) {
                run("SET GLOBAL super_read_only = ON");
            }
        }
    }

    private void run(String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
