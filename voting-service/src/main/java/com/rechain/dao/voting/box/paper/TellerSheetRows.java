package com.rechain.dao.voting.box.paper;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.meeting.Urn;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The SQL of sheets, the tellers' records of paper ballots. Writes need the lock of the box. */
public final class TellerSheetRows {

    private static final String FIND =
            """
            SELECT version, waived, waived_by, handed_over, hands, urn, COALESCE(urn_by, entered_by), former_urn, former_urn_by,
                entered_by, corrected
            FROM sheet WHERE proposal_id = ?\
            """;
    private static final String PUT =
            """
            INSERT INTO sheet (proposal_id, version, waived, waived_by, handed_over, hands, urn, urn_by, former_urn, former_urn_by,
                entered_by, corrected) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
            ON DUPLICATE KEY UPDATE version = VALUES(version), waived = VALUES(waived), waived_by = VALUES(waived_by),
                handed_over = VALUES(handed_over), hands = VALUES(hands), urn = VALUES(urn), urn_by = VALUES(urn_by),
                former_urn = VALUES(former_urn), former_urn_by = VALUES(former_urn_by), entered_by = VALUES(entered_by),
                corrected = VALUES(corrected)\
            """;
    private static final String WAIVE =
            """
            INSERT INTO sheet (proposal_id, waived, waived_by) VALUES (?, ?, ?)
            ON DUPLICATE KEY UPDATE waived = VALUES(waived) AND NOT corrected, waived_by = VALUES(waived_by)\
            """;
    private static final String LINES =
            "SELECT voter_id, choice, entered_by FROM sheet_row WHERE proposal_id = ?";
    private static final String SIZE = "SELECT COUNT(*) FROM sheet_row WHERE proposal_id = ?";
    private static final String ADD =
            "INSERT INTO sheet_row (proposal_id, voter_id, choice, entered_by) VALUES ";
    private static final String REMOVE = "DELETE FROM sheet_row WHERE proposal_id = ?";
    private static final String AND_VOTER = " AND voter_id = ?";
    private static final String OVERDUE =
            "SELECT proposal_id FROM box WHERE state = 'AWAITING_PAPER' AND ends_at <= ? AND published_at <= ?";

    private TellerSheetRows() {}

    public static Sheet find(Connection connection, UUID proposalId) throws SQLException {
        return Sql.of(FIND, proposalId)
                .first(connection, TellerSheetRows::sheet)
                .orElse(Sheet.UNTOUCHED);
    }

    public static void put(Connection connection, UUID proposalId, Sheet sheet)
            throws SQLException {
        SheetTotals totals = sheet.totals();
        Sql.of(PUT)
                .with(
                        proposalId,
                        sheet.version(),
                        sheet.waived(),
                        sheet.waivedBy(),
                        sheet.handedOver(),
                        sheet.isShowOfHands())
                .with(text(totals.urn()), totals.by(), text(totals.former()), totals.formerBy())
                .with(sheet.enteredBy(), sheet.isCorrected())
                .update(connection);
    }

    /**
     * Sets whether an open vote will be counted without paper. One officer alone cannot waive a
     * sheet that has had rows.
     *
     * @param by the waiving officer; null to expect paper ballots after all
     */
    public static void waive(Connection connection, UUID proposalId, @Nullable UUID by)
            throws SQLException {
        Sql.of(WAIVE, proposalId, by != null && size(connection, proposalId) == 0, by)
                .update(connection);
    }

    public static int size(Connection connection, UUID proposalId) throws SQLException {
        return Sql.of(SIZE, proposalId).first(connection, row -> row.getInt(1)).orElseThrow();
    }

    public static List<Sheet.Line> lines(Connection connection, UUID proposalId)
            throws SQLException {
        return Sql.of(LINES + " ORDER BY voter_id", proposalId)
                .list(connection, TellerSheetRows::line);
    }

    public static Optional<Sheet.Line> lineOf(Connection connection, UUID proposalId, UUID voterId)
            throws SQLException {
        return Sql.of(LINES + AND_VOTER, proposalId, voterId)
                .first(connection, TellerSheetRows::line);
    }

    public static void replaceAll(Connection connection, UUID proposalId, TellerSheetEdit edit)
            throws SQLException {
        Sql.of(REMOVE, proposalId).update(connection);
        add(connection, proposalId, edit);
    }

    /** Stores the edit of one voter's row. */
    public static void replace(
            Connection connection, UUID proposalId, UUID voterId, TellerSheetEdit edit)
            throws SQLException {
        if (edit.corrects()) {
            Sql.of(REMOVE + AND_VOTER, proposalId, voterId).update(connection);
        }
        add(connection, proposalId, edit);
    }

    private static void add(Connection connection, UUID proposalId, TellerSheetEdit edit)
            throws SQLException {
        SheetCorrectionRows.put(connection, proposalId, edit.corrections());
        if (!edit.lines().isEmpty()) {
            Sql.of(ADD)
                    .rows(
                            edit.lines(),
                            line ->
                                    Sql.row(
                                            proposalId,
                                            line.voterId(),
                                            line.choice(),
                                            line.enteredBy()))
                    .update(connection);
        }
    }

    /** Selects the votes that still await their sheet after {@link Sheet#dueAt}. */
    public static Sql overdue(Instant now) {
        Instant since = now.minus(Sheet.LONGEST_WAIT);
        return Sql.of(OVERDUE, since, since);
    }

    private static Sheet sheet(ResultSet row) throws SQLException {
        return new Sheet(
                row.getInt(1),
                row.getBoolean(2),
                Columns.idOrNull(row, 3),
                row.getBoolean(4),
                row.getBoolean(5),
                new SheetTotals(
                        urn(row.getString(6)),
                        Columns.idOrNull(row, 7),
                        urn(row.getString(8)),
                        Columns.idOrNull(row, 9)),
                Columns.idOrNull(row, 10),
                row.getBoolean(11));
    }

    private static Sheet.Line line(ResultSet row) throws SQLException {
        return new Sheet.Line(Columns.id(row, 1), row.getString(2), Columns.idOrNull(row, 3));
    }

    private static @Nullable String text(@Nullable Urn urn) {
        return urn == null
                ? null
                : Stream.concat(Stream.of(urn.blank()), urn.totals().stream())
                        .map(BigInteger::toString)
                        .collect(Collectors.joining(","));
    }

    private static @Nullable Urn urn(@Nullable String text) {
        if (text == null) {
            return null;
        }
        List<BigInteger> numbers = Stream.of(text.split(",")).map(BigInteger::new).toList();
        return new Urn(numbers.subList(1, numbers.size()), numbers.getFirst());
    }
}
