package com.rechain.dao.notification.routing.meeting;

import com.rechain.dao.notification.NotificationConfig;
import com.rechain.dao.notification.mail.meeting.MeetingMailKind;
import com.rechain.dao.notification.mail.meeting.MeetingMails;
import com.rechain.dao.notification.mail.meeting.NoticeDeliveryView;
import com.rechain.dao.notification.mail.meeting.NoticeRows;
import com.rechain.dao.platform.domain.meeting.MeetingEvent;
import com.rechain.dao.platform.domain.userservice.ElectorateApi.RegisterPage;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Stores mailings (one meeting mail to all members and invitees) until all mails are queued. */
@ApplicationScoped
class MeetingMailings {
    private static final String ADD =
            "INSERT IGNORE INTO meeting_mailing (id, meeting_id, space_id, kind, due_at) VALUES (?, ?, ?, ?, ?)";
    private static final String ANY_DUE = "SELECT 1 FROM meeting_mailing WHERE due_at <= ?";
    private static final String NEXT =
            "SELECT id, meeting_id, space_id, kind, told_until FROM meeting_mailing WHERE due_at <= ? ORDER BY due_at LIMIT 1 FOR UPDATE SKIP LOCKED";
    private static final String MOVE = "UPDATE meeting_mailing SET due_at = ? WHERE id = ?";
    private static final String ADVANCE =
            "UPDATE meeting_mailing SET told_until = ?, due_at = ? WHERE id = ?";
    private static final String REMOVE = "DELETE FROM meeting_mailing WHERE id = ?";
    private static final String FIND = "SELECT id FROM meeting_mailing WHERE id = ?";

    private final Primary primary;
    private final MeetingMails mails;
    private final NotificationConfig config;
    private final Clock clock;

    MeetingMailings(Primary primary, MeetingMails mails, NotificationConfig config, Clock clock) {
        this.primary = primary;
        this.mails = mails;
        this.config = config;
        this.clock = clock;
    }

    /**
     * One kind of mail about a meeting, for all members and invitees.
     *
     * @param lastQueuedId the id of the last recipient queued so far; null before the first page
     */
    record Mailing(
            UUID id,
            UUID meetingId,
            UUID spaceId,
            MeetingMailKind kind,
            @Nullable UUID lastQueuedId) {}

    /** Builds a query that returns a row if any mailing is due. */
    static List<Sql> anyDue(Instant now) {
        return List.of(Sql.of(ANY_DUE, now));
    }

    /** Adds a mailing, ignoring duplicates. Each extension, correction or addendum gets its own. */
    void add(MeetingEvent meeting, MeetingMailKind kind, Instant dueAt) {
        UUID id =
                id(
                        meeting.meetingId(),
                        kind,
                        kind == MeetingMailKind.EXTENDED || meeting.step() != null
                                ? meeting.version()
                                : 0);
        Sql.of(ADD, id, meeting.meetingId(), meeting.spaceId(), kind, dueAt).update(primary);
    }

    /** Reschedules the meeting's reminder, unless it has been sent. */
    void moveReminder(UUID meetingId, Instant dueAt) {
        Sql.of(MOVE, dueAt, id(meetingId, MeetingMailKind.REMINDER, 0)).update(primary);
    }

    /** Leases the mailing that has waited longest, for one page. */
    Optional<Mailing> lease() {
        Instant now = clock.instant();
        return primary.transact(connection -> {
            Optional<Mailing> due = Sql.of(NEXT, now).first(connection, MeetingMailings::mailing);
            if (due.isPresent()) {
                Sql.of(MOVE, now.plus(config.announcements().lease()), due.get().id())
                        .update(connection);
            }
            return due;
        });
    }

    /** Queues one page of mails, and advances the mailing. Safe to repeat after a lost lease. */
    @Transactional
    void queue(Mailing mailing, RegisterPage page) {
        Sql step =
                page.next() == null
                        ? Sql.of(REMOVE)
                        : Sql.of(ADVANCE, page.next(), clock.instant());
        if (step.with(mailing.id()).update(primary) > 0) {
            mails.add(mailing.id(), mailing.kind(), mailing.meetingId(), page.items());
        }
    }

    NoticeDeliveryView noticeDelivery(UUID meetingId) {
        Sql queuing = Sql.of(FIND, id(meetingId, MeetingMailKind.NOTICE, 0));
        return primary.call(connection ->
                NoticeRows.delivery(connection, meetingId, !queuing.ids(connection).isEmpty()));
    }

    private static UUID id(UUID meetingId, MeetingMailKind kind, long version) {
        return UUID.nameUUIDFromBytes(
                (meetingId + " " + kind + " " + version).getBytes(StandardCharsets.UTF_8));
    }

    private static Mailing mailing(ResultSet row) throws SQLException {
        return new Mailing(
                Columns.id(row, "id"),
                Columns.id(row, "meeting_id"),
                Columns.id(row, "space_id"),
                MeetingMailKind.valueOf(row.getString("kind")),
                Columns.idOrNull(row, "told_until"));
    }
}
