package com.rechain.dao.backup.database;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.stream.Collectors;

/** Writes rows as INSERT statements of many rows each. */
public final class InsertStatements implements AutoCloseable {
    // Large enough for fast inserts, and far below a server's max_allowed_packet.
    private static final int FLUSH_BYTES = 256 << 10;

    private final OutputStream out;
    private final byte[] prefix;
    private final ByteArrayOutputStream rows = new ByteArrayOutputStream(2 * FLUSH_BYTES);

    public InsertStatements(OutputStream out, String table, List<String> columns) {
        this.out = out;
        this.prefix =
                "INSERT INTO %s (%s) VALUES "
                        .formatted(
                                quoted(table),
                                columns.stream()
                                        .map(InsertStatements::quoted)
                                        .collect(Collectors.joining(", ")))
                        .getBytes(UTF_8);
    }

    /** Writes one column value as an SQL literal. */
    @FunctionalInterface
    public interface Value {
        void writeTo(OutputStream out) throws IOException;
    }

    public void add(List<Value> values) throws IOException {
        rows.write(rows.size() == 0 ? ' ' : ',');
        char separator = '(';
        for (Value value : values) {
            rows.write(separator);
            value.writeTo(rows);
            separator = ',';
        }
        rows.write(')');
        if (rows.size() >= FLUSH_BYTES) {
            flush();
        }
    }

    @Override
    public void close() throws IOException {
        flush();
    }

    private void flush() throws IOException {
        if (rows.size() > 0) {
            out.write(prefix);
            rows.writeTo(out);
            out.write(";\n".getBytes(UTF_8));
            rows.reset();
        }
    }

    static String quoted(String name) {
        return "`" + name.replace("`", "``") + "`";
    }
}
