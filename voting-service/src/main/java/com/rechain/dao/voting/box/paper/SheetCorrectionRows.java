package com.rechain.dao.voting.box.paper;

import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Stores the old values of rows that officers have changed or removed on a sheet of paper ballots.
 * Writes need the lock of the ballot box.
 */
public final class SheetCorrectionRows {

    /** Vitess refuses a result of more than 10,000 rows. */
    private static final int PAGE = 5_000;

    private static final String PUT =
            "INSERT INTO sheet_correction (proposal_id, voter_id, choice, entered_by, changed_by) VALUES ";
    private static final String OR_REPLACE =
            " ON DUPLICATE KEY UPDATE choice = VALUES(choice), changed_by = VALUES(changed_by)";
    private static final String PAGE_AFTER =
            """
            SELECT voter_id, choice, entered_by, changed_by FROM sheet_correction
            WHERE proposal_id = ? AND voter_id >= ? AND (voter_id > ? OR entered_by > ?) ORDER BY voter_id, entered_by LIMIT ?\
            """;

    private SheetCorrectionRows() {}

    static void put(Connection connection, UUID proposalId, List<Sheet.Correction> corrections)
            throws SQLException {
        if (!corrections.isEmpty()) {
            Sql.of(PUT)
                    .rows(
                            corrections,
                            one ->
                                    Sql.row(
                                            proposalId,
                                            one.voterId(),
                                            one.choice(),
                                            one.enteredBy(),
                                            one.changedBy()))
                    .add(OR_REPLACE)
                    .update(connection);
        }
    }

    public static List<Sheet.Correction> findAll(Connection connection, UUID proposalId)
            throws SQLException {
        List<Sheet.Correction> all = new ArrayList<>();
        List<Sheet.Correction> page;
        do {
            UUID voterId = all.isEmpty() ? Ids.BEFORE_ALL : all.getLast().voterId();
            UUID enteredBy = all.isEmpty() ? Ids.BEFORE_ALL : all.getLast().enteredBy();
            page =
                    Sql.of(PAGE_AFTER, proposalId, voterId, voterId, enteredBy, PAGE)
                            .list(connection, SheetCorrectionRows::correction);
            all.addAll(page);
        } while (page.size() == PAGE);
        return all;
    }

    private static Sheet.Correction correction(ResultSet row) throws SQLException {
        return new Sheet.Correction(
                Columns.id(row, 1), row.getString(2), Columns.id(row, 3), Columns.id(row, 4));
    }
}
