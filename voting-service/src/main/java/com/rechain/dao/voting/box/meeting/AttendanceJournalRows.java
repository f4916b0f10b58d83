package com.rechain.dao.voting.box.meeting;

import com.rechain.dao.platform.domain.personaldata.PageQuery;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.meeting.JournalLine;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The SQL of a meeting's journal: the log of arrivals, departures and proxies. */
public final class AttendanceJournalRows {
    /** Vitess refuses a result of more than 10,000 rows. */
    static final int PAGE = 1_000;

    private static final String COLUMNS =
            "meeting_id, entry_no, pending, kind, member_id, holder_id, entered_at, held_at, entered_by, confirmed_by, correction_no, undoes_no, postponed, carried_from";
    private static final String INSERT = "INSERT INTO meeting_journal (" + COLUMNS + ") VALUES ";
    private static final String ENTRIES_AFTER =
            "SELECT "
                    + COLUMNS
                    + " FROM meeting_journal WHERE meeting_id = ? AND entry_no > ? ORDER BY entry_no LIMIT ?";
    private static final String ENTRIES_OF_PERSON =
            "SELECT "
                    + COLUMNS
                    + " FROM meeting_journal WHERE %s = ? AND meeting_id >= ? AND (meeting_id > ? OR entry_no > ?) ORDER BY meeting_id, entry_no LIMIT 100";

    private AttendanceJournalRows() {}

    /** An entry in the download of a person's data. */
    public record PersonalEntry(
            UUID meetingId,
            int number,
            boolean pending,
            JournalLine line,
            @Nullable Integer undoes,
            @Nullable UUID carriedFrom) {}

    /** Appends one or more entries. The transaction must hold the meeting's lock. */
    static void append(Connection connection, UUID meetingId, List<JournalEntry> entries)
            throws SQLException {
        Sql.of(INSERT)
                .rows(
                        entries,
                        entry -> {
                            JournalLine line = entry.line();
                            return Sql.row(
                                    meetingId,
                                    entry.number(),
                                    entry.isPending(),
                                    line.kind(),
                                    line.memberId(),
                                    line.holderId(),
                                    line.at(),
                                    line.heldAt(),
                                    line.by(),
                                    line.confirmedBy(),
                                    entry.correction(),
                                    entry.undoes(),
                                    entry.isPostponed(),
                                    entry.carriedFrom());
                        })
                .update(connection);
        MeetingRows.setEntryCount(connection, meetingId, entries.getLast().number());
    }

    static List<JournalEntry> after(Connection connection, UUID meetingId, int number)
            throws SQLException {
        List<JournalEntry> all = new ArrayList<>();
        List<JournalEntry> page;
        do {
            page =
                    Sql.of(ENTRIES_AFTER, meetingId, number + all.size(), PAGE)
                            .list(
                                    connection,
                                    row ->
                                            new JournalEntry(
                                                    row.getInt(2),
                                                    row.getBoolean(3),
                                                    line(row),
                                                    row.getObject(11, Integer.class),
                                                    row.getObject(12, Integer.class),
                                                    row.getBoolean(13),
                                                    Columns.idOrNull(row, 14)));
            all.addAll(page);
        } while (page.size() == PAGE);
        return all;
    }

    public static PageQuery<PersonalEntry> ofMember(UUID personId) {
        return about("member_id", personId);
    }

    public static PageQuery<PersonalEntry> ofHolder(UUID personId) {
        return about("holder_id", personId);
    }

    private static PageQuery<PersonalEntry> about(String column, UUID personId) {
        return (connection, last) -> {
            UUID from = last == null ? Ids.BEFORE_ALL : last.meetingId();
            return Sql.of(ENTRIES_OF_PERSON.formatted(column))
                    .with(personId, from, from, last == null ? 0 : last.number())
                    .list(
                            connection,
                            row ->
                                    new PersonalEntry(
                                            Columns.id(row, 1),
                                            row.getInt(2),
                                            row.getBoolean(3),
                                            line(row),
                                            row.getObject(12, Integer.class),
                                            Columns.idOrNull(row, 14)));
        };
    }

    private static JournalLine line(ResultSet row) throws SQLException {
        return new JournalLine(
                JournalLine.Kind.valueOf(row.getString(4)),
                Columns.id(row, 5),
                Columns.idOrNull(row, 6),
                Columns.instant(row, 7),
                Columns.instantOrNull(row, 8),
                Columns.id(row, 9),
                Columns.idOrNull(row, 10));
    }
}
