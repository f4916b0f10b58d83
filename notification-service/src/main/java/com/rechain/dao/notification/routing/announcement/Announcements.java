package com.rechain.dao.notification.routing.announcement;

import com.rechain.dao.notification.NotificationConfig;
import com.rechain.dao.notification.facts.copy.Members;
import com.rechain.dao.notification.facts.recipient.RecipientPage;
import com.rechain.dao.notification.mail.queue.InviteeMails;
import com.rechain.dao.notification.news.feed.NotificationEvent;
import com.rechain.dao.notification.news.feed.Notifications;
import com.rechain.dao.notification.news.feed.Variant;
import com.rechain.dao.notification.news.preference.NotificationKind;
import com.rechain.dao.platform.domain.userservice.ElectorateApi.InviteeContact;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Queues announcements (notifications for many people, such as the start of a vote), leases them to
 * an instance, and notifies their recipients page by page.
 */
@ApplicationScoped
public class Announcements {
    private static final String ADD =
            """
            INSERT IGNORE INTO announcement (id, kind, subject_id, space_id, proposal_id, comment_id, actor_id, variant,
                reason, handles, due_at, created_at)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)\
            """;
    private static final String NEXT =
            """
            SELECT id, kind, subject_id, space_id, proposal_id, comment_id, actor_id, variant, reason, handles, told_until
            FROM announcement WHERE due_at <= ? ORDER BY due_at LIMIT ?\
            """;
    private static final String LEASE =
            "UPDATE announcement SET due_at = ? WHERE id = ? AND due_at <= ? AND told_until <=> ?";
    private static final String ANY_DUE = "SELECT 1 FROM announcement WHERE due_at <= ?";
    // Only the instance that holds the lease may store a page.
    private static final String ADVANCE =
            """
            UPDATE announcement SET told_until = ?, due_at = ? WHERE id = ? AND due_at = ?\
            """;
    private static final String REMOVE = "DELETE FROM announcement WHERE id = ? AND due_at = ?";

    private final Primary primary;
    private final Notifications notifications;
    private final Members members;
    private final NotificationConfig.Announcements config;
    private final Clock clock;
    private final InviteeMails inviteeMails;

    Announcements(
            Primary primary,
            Notifications notifications,
            Members members,
            NotificationConfig config,
            Clock clock,
            InviteeMails inviteeMails) {
        this.primary = primary;
        this.notifications = notifications;
        this.members = members;
        this.config = config.announcements();
        this.clock = clock;
        this.inviteeMails = inviteeMails;
    }

    /** Queues an announcement about a proposal, in the current transaction. Idempotent. */
    @Transactional(Transactional.TxType.MANDATORY)
    public void add(NotificationEvent news) {
        addTo(news, null);
    }

    /** Queues an announcement for the people with these handles; null for the vote's audience. */
    @Transactional(Transactional.TxType.MANDATORY)
    public void addTo(NotificationEvent news, @Nullable List<String> handles) {
        Instant now = clock.instant();
        Sql.of(ADD, Ids.next(), news.kind(), news.subjectId(), news.spaceId())
                .with(news.proposalId(), news.commentId(), news.actorId(), news.variant())
                .with(news.reason())
                .with(handles == null ? null : String.join(",", handles), now, now)
                .update(primary);
    }

    /** Builds a query that returns a row if any announcement is due. */
    static List<Sql> anyDue(Instant now) {
        return List.of(Sql.of(ANY_DUE, now));
    }

    /** The due announcements, oldest first. The caller must lease each before delivering it. */
    List<Announcement> due(int limit) {
        Instant now = clock.instant();
        return Sql.of(NEXT, now, limit).list(primary, row -> announcement(row, now));
    }

    /** Leases an announcement; empty if another instance leased it first. */
    Optional<Announcement> lease(Announcement due) {
        Instant now = clock.instant();
        Instant until = leaseEnd(now);
        return Sql.of(LEASE, until, due.id(), now, due.lastNotifiedId()).update(primary) == 1
                ? Optional.of(due.withProgress(due.lastNotifiedId(), until))
                : Optional.empty();
    }

    /**
     * Notifies one page of recipients, and stores the announcement's progress.
     *
     * @return the announcement, positioned at the next page; empty if it is done or the lease was
     *     lost
     */
    @Transactional
    Optional<Announcement> notifyPage(Announcement announcement, RecipientPage page) {
        Instant until = leaseEnd(clock.instant());
        UUID next = page.next();
        int changedRows = next == null ? remove(announcement) : advance(announcement, next, until);
        if (changedRows == 0) {
            return Optional.empty();
        }
        notifyMembers(announcement, page.ids());
        notifyInvitees(announcement, page.invitees().values());
        return next == null
                ? Optional.empty()
                : Optional.of(announcement.withProgress(next, until));
    }

    private void notifyInvitees(Announcement announcement, Collection<InviteeContact> invitees) {
        inviteeMails.add(announcement.news(), invitees);
        // An invitee who joined after the vote closed is not listed as a voter, so notify here.
        List<UUID> joined =
                invitees.stream().flatMap(one -> Stream.ofNullable(one.memberId())).toList();
        if (announcement.news().kind() == NotificationKind.RESULT && !joined.isEmpty()) {
            notifyMembers(announcement, joined);
        }
    }

    private void notifyMembers(Announcement announcement, List<UUID> people) {
        NotificationEvent news = announcement.news();
        if (news.kind() == NotificationKind.MENTION) {
            // One notification per comment, even if the comment is also a reply or is edited.
            NotificationEvent once = news.withSubject(Objects.requireNonNull(news.commentId()));
            notifications.notifyOrAdvance(once, people, NotificationKind.REPLY);
        } else {
            // A frozen electorate still includes people who have left the space since.
            notifications.notifyAccounts(
                    news, members.withoutDeparted(announcement.spaceId(), people));
        }
    }

    /** Deletes an announcement that no longer applies. */
    @Transactional
    void drop(Announcement announcement) {
        remove(announcement);
    }

    private int advance(Announcement announcement, UUID toldUntil, Instant until) {
        return Sql.of(ADVANCE, toldUntil, until, announcement.id(), announcement.leasedUntil())
                .update(primary);
    }

    private int remove(Announcement announcement) {
        return Sql.of(REMOVE, announcement.id(), announcement.leasedUntil()).update(primary);
    }

    /** The end of a lease. It identifies the lease, so it is cut to the column's precision. */
    private Instant leaseEnd(Instant now) {
        return now.plus(config.lease()).truncatedTo(ChronoUnit.MICROS);
    }

    private static Announcement announcement(ResultSet row, Instant leasedUntil)
            throws SQLException {
        String variant = row.getString("variant");
        String handles = row.getString("handles");
        NotificationEvent news =
                new NotificationEvent(
                        NotificationKind.valueOf(row.getString("kind")),
                        Columns.id(row, "subject_id"),
                        Columns.id(row, "space_id"),
                        Columns.id(row, "proposal_id"),
                        Columns.idOrNull(row, "comment_id"),
                        Columns.idOrNull(row, "actor_id"),
                        variant == null ? null : Variant.valueOf(variant),
                        row.getString("reason"),
                        null,
                        null);
        return new Announcement(
                Columns.id(row, "id"),
                news,
                handles == null ? List.of() : List.of(handles.split(",", -1)),
                Columns.idOrNull(row, "told_until"),
                leasedUntil);
    }
}
