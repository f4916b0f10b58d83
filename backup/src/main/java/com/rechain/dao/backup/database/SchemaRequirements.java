package com.rechain.dao.backup.database;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The requirements for loading one schema of a backup: the server must accept its table definitions
 * and its longest statement.
 */
public final class SchemaRequirements {
    private final Map<String, String> definitions = new LinkedHashMap<>();
    private int longestStatement;

    /** Notes a table's definition and longest statement, without running the statements. */
    public void add(String table, InputStream statements) throws IOException {
        // ISO 8859-1 has one character per byte, so a line's length is its size in bytes.
        BufferedReader lines = new BufferedReader(new InputStreamReader(statements, ISO_8859_1));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            longestStatement = Math.max(longestStatement, line.length());
            if (line.startsWith("CREATE TABLE ")) {
                definitions.put(table, new String(line.getBytes(ISO_8859_1), UTF_8));
            }
        }
    }

    /** The CREATE TABLE statements, by table. */
    Map<String, String> definitions() {
        return definitions;
    }

    int longestStatementBytes() {
        return longestStatement;
    }
}
