package com.rechain.dao.voting.box.paper;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.meeting.Urn;
import jakarta.ws.rs.PUT;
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

/** The SQL of sheets and their rows. Writes need the lock of the box. */
public final class SheetRows {

    private static final String FIND =
            "SELECT version, waived, handed_over, hands, urn, entered_by FROM sheet WHERE proposal_id = ?";
    private static final String PUT =
            """
            INSERT INTO sheet (proposal_id, version, waived, handed_over, hands, urn, entered_by) VALUES (?, ?, ?, ?, ?, ?, ?)
            ON DUPLICATE KEY UPDATE version = VALUES(version), waived = VALUES(waived), handed_over = VALUES(handed_over),
                hands = VALUES(hands), urn = VALUES(urn), entered_by = VALUES(entered_by)\
            """;
    private static final String WAIVE =
            "INSERT INTO sheet (proposal_id, waived) VALUES (?, ?) ON DUPLICATE KEY UPDATE waived = VALUES(waived)";
    private static final String LINES =
            "SELECT voter_id, choice FROM sheet_row WHERE proposal_id = ?";
    private static final String SIZE = "SELECT COUNT(*) FROM sheet_row WHERE proposal_id = ?";
    private static final String ADD =
            "INSERT INTO sheet_row (proposal_id, voter_id, choice) VALUES ";
    private static final String REMOVE = "DELETE FROM sheet_row WHERE proposal_id = ?";
    private static final String OF_VOTER = " AND voter_id = ?";
    private static final String OVERDUE =
            "SELECT proposal_id FROM box WHERE state = 'AWAITING_PAPER' AND ends_at <= ? AND published_at <= ?";

    private SheetRows() {}

    public static Sheet find(Connection connection, UUID proposalId) throws SQLException {
        return Sql.of(FIND)
                .with(proposalId)
                .first(connection, SheetRows::sheet)
                .orElse(Sheet.UNTOUCHED);
    }

    public static void put(Connection connection, UUID proposalId, Sheet sheet)
            throws SQLException {
        Sql.of(PUT)
                .with(proposalId, sheet.version(), sheet.waived(), sheet.handedOver())
                .with(sheet.hands(), text(sheet.urn()), sheet.enteredBy())
                .update(connection);
    }

    /** Sets whether the vote is counted without paper. A sheet with rows is never waived. */
    public static void waive(Connection connection, UUID proposalId, boolean waived)
            throws SQLException {
        Sql.of(WAIVE)
                .with(proposalId, waived && size(connection, proposalId) == 0)
                .update(connection);
    }

    public static boolean isWaived(Connection connection, UUID proposalId) throws SQLException {
        return find(connection, proposalId).waived();
    }

    public static int size(Connection connection, UUID proposalId) throws SQLException {
        return Sql.of(SIZE).with(proposalId).first(connection, row -> row.getInt(1)).orElseThrow();
    }

    public static List<Sheet.Line> lines(Connection connection, UUID proposalId)
            throws SQLException {
        return Sql.of(LINES + " ORDER BY voter_id")
                .with(proposalId)
                .list(connection, SheetRows::line);
    }

    public static Optional<Sheet.Line> lineOf(Connection connection, UUID proposalId, UUID voterId)
            throws SQLException {
        return Sql.of(LINES + OF_VOTER)
                .with(proposalId, voterId)
                .first(connection, SheetRows::line);
    }

    public static void add(Connection connection, UUID proposalId, List<Sheet.Line> lines)
            throws SQLException {
        if (!lines.isEmpty()) {
            Sql.of(ADD)
                    .rows(lines, line -> Sql.row(proposalId, line.voterId(), line.choice()))
                    .update(connection);
        }
    }

    public static void remove(Connection connection, UUID proposalId, UUID voterId)
            throws SQLException {
        Sql.of(REMOVE + OF_VOTER).with(proposalId, voterId).update(connection);
    }

    public static void clear(Connection connection, UUID proposalId) throws SQLException {
        Sql.of(REMOVE).with(proposalId).update(connection);
    }

    /** Removes the rows and the totals of a sheet that cannot count. */
    public static void discard(Connection connection, UUID proposalId) throws SQLException {
        clear(connection, proposalId);
        put(connection, proposalId, Sheet.UNTOUCHED);
    }

    /** Selects the votes that still wait at their {@link Sheet#dueAt}. */
    public static Sql overdue(Instant now) {
        Instant since = now.minus(Sheet.LONGEST_WAIT);
        return Sql.of(OVERDUE).with(since, since);
    }

    private static Sheet sheet(ResultSet row) throws SQLException {
        return new Sheet(
                row.getInt(1),
                row.getBoolean(2),
                row.getBoolean(3),
                row.getBoolean(4),
                urn(row.getString(5)),
                Columns.idOrNull(row, 6));
    }

    private static Sheet.Line line(ResultSet row) throws SQLException {
        return new Sheet.Line(Columns.id(row, 1), row.getString(2));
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
