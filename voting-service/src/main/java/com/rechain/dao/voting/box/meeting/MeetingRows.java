package com.rechain.dao.voting.box.meeting;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.ws.rs.HEAD;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The SQL of the local copies of meetings, which are fetched from proposal-service. */
final class MeetingRows {
    private static final String HEAD =
            "SELECT version, announced_version, logged_steps, journal_entries, subject_id FROM meeting WHERE meeting_id = ?";
    private static final String DOCUMENT = "SELECT document FROM meeting WHERE meeting_id = ?";
    private static final String INSERT_IF_MISSING =
            "INSERT INTO meeting (meeting_id, document) VALUES (?, '') ON DUPLICATE KEY UPDATE version = version";
    private static final String REPLACE =
            "UPDATE meeting SET version = ?, logged_steps = ?, document = ? WHERE meeting_id = ?";
    private static final String ANNOUNCE =
            "UPDATE meeting SET announced_version = GREATEST(announced_version, ?) WHERE meeting_id = ?";
    private static final String SET_SUBJECT =
            "UPDATE meeting SET subject_id = ? WHERE meeting_id = ?";
    private static final String SET_ENTRY_COUNT =
            "UPDATE meeting SET journal_entries = ? WHERE meeting_id = ?";

    private MeetingRows() {}

    /**
     * A meeting's row without its JSON document.
     *
     * @param announcedVersion the highest version that an event named but that could not be fetched
     * @param loggedStepCount how many of the meeting's steps are already in the public log
     */
    record Head(
            long version,
            long announcedVersion,
            int loggedStepCount,
            int journalEntryCount,
            @Nullable UUID subjectId) {}

    static Optional<Head> head(Connection connection, UUID meetingId) throws SQLException {
        return Sql.of(HEAD, meetingId).first(connection, MeetingRows::read);
    }

    static Head lock(Connection connection, UUID meetingId) throws SQLException {
        return Sql.of(HEAD + " FOR UPDATE", meetingId)
                .first(connection, MeetingRows::read)
                .orElseThrow();
    }

    /** Locks the row. A new row has version 0, and the transaction must fill it in. */
    static Head lockOrCreate(Connection connection, UUID meetingId) throws SQLException {
        Sql.of(INSERT_IF_MISSING, meetingId).update(connection);
        return lock(connection, meetingId);
    }

    static String document(Connection connection, UUID meetingId) throws SQLException {
        return Sql.of(DOCUMENT, meetingId).first(connection, row -> row.getString(1)).orElseThrow();
    }

    static void replace(Connection connection, Meeting meeting, String document)
            throws SQLException {
        Sql.of(REPLACE, meeting.version(), meeting.steps().size(), document, meeting.id())
                .update(connection);
    }

    static int setAnnouncedVersion(Connection connection, UUID meetingId, long version)
            throws SQLException {
        return Sql.of(ANNOUNCE, version, meetingId).update(connection);
    }

    static int setSubject(Connection connection, UUID meetingId, @Nullable UUID subjectId)
            throws SQLException {
        return Sql.of(SET_SUBJECT, subjectId, meetingId).update(connection);
    }

    static void setEntryCount(Connection connection, UUID meetingId, int entries)
            throws SQLException {
        Sql.of(SET_ENTRY_COUNT, entries, meetingId).update(connection);
    }

    private static Head read(ResultSet row) throws SQLException {
        return new Head(
                row.getLong(1),
                row.getLong(2),
                row.getInt(3),
                row.getInt(4),
                Columns.idOrNull(row, 5));
    }
}
