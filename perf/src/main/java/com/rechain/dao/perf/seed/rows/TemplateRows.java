package com.rechain.dao.perf.seed.rows;

import com.rechain.dao.perf.seed.layout.SeedLayout;
import com.rechain.dao.services.Schema;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Fills the tables that only need volume, from the inserts in the resources {@code <service>.sql}
 * and {@code platform.sql}. Each insert has one row, which is written for every {@link
 * TemplateValues}; after {@code PER SPACE}, only for the first one of each space.
 */
public record TemplateRows(SeedLayout layout, RowSink sink) {
    private static final Pattern INSERT =
            Pattern.compile(
                    "(?<once>PER SPACE )?(?<verb>INSERT(?: IGNORE)?) INTO (?<table>\\w+)"
                            + " \\((?<columns>[^)]+)\\) VALUES \\((?<row>.+)\\)");

    /** Call it after {@link UserRows} and {@link ProposalRows}, whose rows these refer to. */
    public void write(Schema schema) throws SQLException {
        String inserts =
                (resource(schema.service()) + resource("platform"))
                        .replace("$meeting", resource("meeting").strip());
        for (String insert : inserts.strip().split(";", -1)) {
            if (!insert.isEmpty()) {
                write(insert.strip());
            }
        }
    }

    private void write(String text) throws SQLException {
        Matcher insert = INSERT.matcher(text);
        if (!insert.matches()) {
            throw new IllegalStateException("Not an insert of one row: " + text);
        }
        try (RowWriter rows =
                new RowWriter(
                        sink,
                        insert.group("verb"),
                        insert.group("table"),
                        insert.group("columns"))) {
            for (int number = 0; number < TemplateValues.count(layout.size()); number++) {
                TemplateValues values = new TemplateValues(layout, number);
                if (insert.group("once") == null || values.position() == 1) {
                    rows.row().expressions(values.fill(insert.group("row"))).end();
                }
            }
        }
    }

    /** The SQL of a resource in one line, without comments. */
    private static String resource(String name) {
        try (InputStream in = TemplateRows.class.getResourceAsStream(name + ".sql")) {
            byte[] sql = Objects.requireNonNull(in, name + ".sql").readAllBytes();
            return new String(sql, StandardCharsets.UTF_8)
                    .replaceAll("(?m)^--.*", "")
                    .replaceAll("\\s+", " ");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
