package com.rechain.dao.user.spaces.meeting.link;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Stores the codes printed in letters for a meeting, and the first use of each meeting link. */
final class MeetingLinkRows {

    private static final String KEY = " WHERE meeting_id = ? AND account_id = ? AND link_id = ?";

    private MeetingLinkRows() {}

    /** The link of one member to one meeting. */
    record Key(UUID meetingId, UUID accountId, UUID linkId) {}

    /** An issued code, including one that a reprint has revoked. */
    record StoredCode(Key key, Instant issuedAt, boolean isUsed) {}

    static int insertCodes(Connection connection, Map<Key, LetterCode> codes, Instant now)
            throws SQLException {
        return Sql.of(
                        "INSERT INTO meeting_link (meeting_id, account_id, link_id, code_hash, created_at) VALUES ")
                .rows(
                        codes.entrySet(),
                        one ->
                                Sql.row(
                                        one.getKey().meetingId(),
                                        one.getKey().accountId(),
                                        one.getKey().linkId(),
                                        one.getValue().hash(),
                                        now))
                .update(connection);
    }

    static Optional<Key> find(Connection connection, LetterCode code) throws SQLException {
        return Sql.of(
                        "SELECT meeting_id, account_id, link_id FROM meeting_link WHERE code_hash = ?")
                .with((Object) code.hash())
                .first(connection, MeetingLinkRows::key);
    }

    static List<StoredCode> codes(Connection connection, UUID meetingId) throws SQLException {
        return Sql.of(
                        "SELECT meeting_id, account_id, link_id, created_at, used_at FROM meeting_link FORCE INDEX (PRIMARY) WHERE meeting_id = ? AND code_hash IS NOT NULL")
                .with(meetingId)
                .list(
                        connection,
                        row ->
                                new StoredCode(
                                        key(row),
                                        Columns.instant(row, "created_at"),
                                        Columns.instantOrNull(row, "used_at") != null));
    }

    static boolean isUsed(Connection connection, Key key) throws SQLException {
        return Sql.of("SELECT 1 FROM meeting_link" + KEY + " AND used_at IS NOT NULL")
                .with(key.meetingId(), key.accountId(), key.linkId())
                .exists(connection);
    }

    /** Records the use of a link. Returns true only for its first use. */
    static boolean markUsed(Connection connection, Key key, boolean byLetter, Instant now)
            throws SQLException {
        Sql change =
                byLetter
                        ? Sql.of(
                                        "UPDATE meeting_link SET used_at = ?"
                                                + KEY
                                                + " AND used_at IS NULL")
                                .with(now)
                        : Sql.of(
                                        "INSERT IGNORE INTO meeting_link (created_at, used_at, meeting_id, account_id, link_id) VALUES (?, ?, ?, ?, ?)")
                                .with(now, now);
        return change.with(key.meetingId(), key.accountId(), key.linkId()).update(connection) == 1;
    }

    private static Key key(ResultSet row) throws SQLException {
        return new Key(Columns.id(row, 1), Columns.id(row, 2), Columns.id(row, 3));
    }
}
