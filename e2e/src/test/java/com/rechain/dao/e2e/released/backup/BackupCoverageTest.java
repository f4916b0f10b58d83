package com.rechain.dao.e2e.released.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The test of released backups leaves out no data without a reason. */
class BackupCoverageTest {
    private final List<String> checked = RowCheck.all().stream().map(RowCheck::table).toList();

    @Test
    void everyTableWithRowsIsReadBackOrHasAReason() throws IOException {
        assertThat(tablesWithRows())
                .filteredOn(table -> !checked.contains(table) && !UnreadTables.hasReason(table))
                .as("tables that need a RowCheck, or a reason in UnreadTables")
                .isEmpty();
    }

    @Test
    void everyCheckAndEveryReasonIsAboutATableWithRows() throws IOException {
        assertThat(tablesWithRows()).containsAll(checked).containsAll(UnreadTables.named());
        assertThat(checked).noneMatch(UnreadTables::hasReason);
    }

    private static List<String> tablesWithRows() throws IOException {
        return BackupFile.all().stream()
                .flatMap(backup -> backup.tables().stream())
                .distinct()
                .toList();
    }
}
