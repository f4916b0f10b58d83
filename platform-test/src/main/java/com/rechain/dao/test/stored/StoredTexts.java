package com.rechain.dao.test.stored;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Searches all text and binary columns of a schema, so that tests for data that must not be stored
 * also cover tables that are added later.
 */
public final class StoredTexts {
    private static final String COLUMNS =
            """
            SELECT table_name, column_name FROM information_schema.columns
            WHERE table_schema = DATABASE() AND (data_type LIKE '%text' OR data_type LIKE '%char'
                OR data_type LIKE '%blob' OR data_type IN ('json', 'varbinary'))
            ORDER BY table_name, column_name\
            """;
    // MySQL converts bytes that are not UTF-8 to NULL, so these are also read as Latin-1.
    private static final String FIND =
            """
            SELECT 1 FROM `%1$s` WHERE LOCATE(?, LOWER(COALESCE(CONVERT(`%2$s` USING utf8mb4),
              CONVERT(CONVERT(`%2$s` USING latin1) USING utf8mb4)))) > 0 LIMIT 1\
            """;

    private StoredTexts() {}

    /**
     * The columns that contain one of {@code texts}, such as {@code account.email: ada@…}. Upper
     * and lower case do not matter.
     */
    public static List<String> find(Connection connection, String... texts) throws SQLException {
        List<String> found = new ArrayList<>();
        try (PreparedStatement columns = connection.prepareStatement(COLUMNS);
                ResultSet column = columns.executeQuery()) {
            while (column.next()) {
                for (String text : texts) {
                    if (contains(connection, column.getString(1), column.getString(2), text)) {
                        found.add(column.getString(1) + "." + column.getString(2) + ": " + text);
                    }
                }
            }
        }
        return found;
    }

    private static boolean contains(Connection connection, String table, String column, String text)
            throws SQLException {
        try (PreparedStatement find = connection.prepareStatement(FIND.formatted(table, column))) {
            find.setString(1, text.toLowerCase(Locale.ROOT));
            try (ResultSet row = find.executeQuery()) {
                return row.next();
            }
        }
    }
}
