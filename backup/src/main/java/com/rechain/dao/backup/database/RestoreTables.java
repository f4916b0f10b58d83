package com.rechain.dao.backup.database;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Names of the marker and temporary tables of a restore. An interrupted restore leaves them in the
 * schema.
 */
final class RestoreTables {
    private static final String PREFIX = "restore_";

    /** Exists from before the first deletion until the schema is complete. */
    static final String MARKER = PREFIX + "unfinished";

    /** The table on which {@link RestorePreflight} tests privileges and table definitions. */
    static final String TRIAL = PREFIX + "trial";

    /** The target of the test of RENAME TABLE. */
    static final String RENAMED_TRIAL = PREFIX + "trial_renamed";

    /**
     * Tables that are dropped first, loaded under temporary names, and renamed last. Without
     * Flyway's history no migration runs, and without the outbox a service cannot commit a change
     * with an event.
     */
    static final List<String> HELD_BACK =
            List.of(SchemaSnapshot.FLYWAY_HISTORY, SchemaSnapshot.OUTBOX);

    private static final Pattern TARGET = Pattern.compile("^(CREATE TABLE|INSERT INTO) \\S+");

    private RestoreTables() {}

    static boolean isRestoreTable(String table) {
        return table.startsWith(PREFIX);
    }

    /** The temporary name under which a table in {@link #HELD_BACK} is loaded. */
    static String staged(String table) {
        return PREFIX + table;
    }

    /** A statement of a backup, changed so that it creates or fills {@code table}. */
    static String redirected(String statement, String table) {
        return TARGET.matcher(statement).replaceFirst("$1 " + table);
    }
}
