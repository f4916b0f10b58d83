package com.rechain.dao.notification.mail.meeting;

import com.rechain.dao.notification.mail.meeting.NoticeDeliveryView.Unreached;
import com.rechain.dao.platform.domain.userservice.ElectorateApi.RegisterEntry;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/** SQL that tracks, for each recipient, whether a meeting's notice (invitation) was delivered. */
public final class NoticeRows {
    private static final String ADD =
            "INSERT IGNORE INTO meeting_notice (meeting_id, recipient_id, state, changed_at) VALUES ";
    // Never overwrites SENT: an attempt with an expired lease may report its result late.
    private static final String CHANGE =
            "UPDATE meeting_notice SET state = ?, changed_at = ? WHERE meeting_id = ? AND state <> 'SENT' AND recipient_id IN ";
    private static final String COUNT =
            """
            SELECT COUNT(*) AS recipients, SUM(state = 'SENT') AS sent, SUM(state = 'WAITING') AS waiting,
                   MAX(CASE WHEN state = 'SENT' THEN changed_at END) AS last_sent_at
            FROM meeting_notice WHERE meeting_id = ?\
            """;
    private static final String UNREACHED =
            "SELECT recipient_id, state FROM meeting_notice WHERE meeting_id = ? AND state <> 'SENT' ORDER BY recipient_id LIMIT ?";
    private static final String FILTER_NOTICED =
            "SELECT recipient_id FROM meeting_notice WHERE meeting_id = ? AND recipient_id IN ";

    private NoticeRows() {}

    /** Adds one or more recipients. Known ones stay as they are. */
    public static int add(
            Connection connection, UUID meetingId, List<RegisterEntry> people, Instant now)
            throws SQLException {
        return Sql.of(ADD)
                .rows(
                        people,
                        one ->
                                Sql.row(
                                        meetingId,
                                        one.id(),
                                        one.byMail() ? NoticeState.WAITING : NoticeState.NO_ADDRESS,
                                        now))
                .update(connection);
    }

    public static void change(
            Connection connection,
            UUID meetingId,
            List<UUID> recipientIds,
            NoticeState state,
            Instant now)
            throws SQLException {
        Sql.of(CHANGE, state, now, meetingId).inList(recipientIds).update(connection);
    }

    /** Summarizes the delivery; {@code isQueuing} is true while notices are still being queued. */
    public static NoticeDeliveryView delivery(
            Connection connection, UUID meetingId, boolean isQueuing) throws SQLException {
        return Sql.of(COUNT, meetingId)
                .first(
                        connection,
                        row ->
                                new NoticeDeliveryView(
                                        !isQueuing && row.getInt("recipients") > 0,
                                        row.getInt("recipients"),
                                        row.getInt("sent"),
                                        row.getInt("waiting"),
                                        Columns.instantOrNull(row, "last_sent_at"),
                                        unreached(connection, meetingId)))
                .orElseThrow();
    }

    /** Filters one or more ids to the members and invitees at the time of the notice. */
    public static List<UUID> filterNoticed(Connection connection, UUID meetingId, List<UUID> ids)
            throws SQLException {
        return Sql.of(FILTER_NOTICED, meetingId).inList(ids).ids(connection);
    }

    private static List<Unreached> unreached(Connection connection, UUID meetingId)
            throws SQLException {
        return Sql.of(UNREACHED, meetingId, NoticeDeliveryView.MAX_UNREACHED)
                .list(
                        connection,
                        row ->
                                new Unreached(
                                        Columns.id(row, 1), NoticeState.valueOf(row.getString(2))));
    }
}
