package com.rechain.dao.perf.seed.rows;

import com.rechain.dao.perf.platform.PlatformDatabases;
import com.rechain.dao.perf.platform.Sql;
import com.rechain.dao.services.Schema;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.CRC32C;

/**
 * Sends inserts over one connection, one transaction each, and computes a checksum of all of them.
 */
public final class Inserts implements RowSink, AutoCloseable {
    private final Connection connection;
    private final Statement statement;
    private final AtomicLong total;
    private final CRC32C checksum = new CRC32C();

    private Inserts(Connection connection, Statement statement, AtomicLong total) {
        this.connection = connection;
        this.statement = statement;
        this.total = total;
    }

    /**
     * @param total a counter to which the number of inserted rows is added
     */
    public static Inserts into(PlatformDatabases target, Schema schema, AtomicLong total)
            throws SQLException {
        Connection connection = target.primary(schema);
        Statement statement = connection.createStatement();
        // Otherwise JDBC would treat braces in JSON as escapes.
        statement.setEscapeProcessing(false);
        return new Inserts(connection, statement, total);
    }

    /** Sets an SQL session variable for rows to refer to. Its value is not in the checksum. */
    public void setVariable(String name, String value) {
        Sql.on(connection).update("SET @" + name + " = ?", value);
    }

    @Override
    public void insert(String table, CharSequence sql, int rows) throws SQLException {
        String text = sql.toString();
        checksum.update(text.getBytes(StandardCharsets.UTF_8));
        statement.executeUpdate(text);
        total.addAndGet(rows);
    }

    public long checksum() {
        return checksum.getValue();
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
