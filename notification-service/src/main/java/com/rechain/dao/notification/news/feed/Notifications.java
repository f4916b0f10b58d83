package com.rechain.dao.notification.news.feed;

import com.rechain.dao.notification.news.feed.NotificationRows.NewRow;
import com.rechain.dao.notification.news.preference.ChannelTimings;
import com.rechain.dao.notification.news.preference.DailySummaries;
import com.rechain.dao.notification.news.preference.NotificationKind;
import com.rechain.dao.notification.news.preference.Preferences;
import com.rechain.dao.notification.news.preference.Timing;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Primary;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Clock;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Creates the notifications of an event, by the preferences of each recipient. */
@ApplicationScoped
public class Notifications {
    private static final int SUMMARIES_AT_ONCE = 500;

    private final Primary primary;
    private final Preferences preferences;
    private final DailySummaries summaries;
    private final MeterRegistry metrics;
    private final Clock clock;

    Notifications(
            Primary primary,
            Preferences preferences,
            DailySummaries summaries,
            MeterRegistry metrics,
            Clock clock) {
        this.primary = primary;
        this.preferences = preferences;
        this.summaries = summaries;
        this.metrics = metrics;
        this.clock = clock;
    }

    /**
     * Creates notifications for these people according to their preferences, in the current
     * transaction. Skips the actor, and people who were already notified of this subject.
     */
    @Transactional(Transactional.TxType.MANDATORY)
    public void notifyAccounts(NotificationEvent news, Collection<UUID> accountIds) {
        Instant now = clock.instant();
        Map<UUID, ChannelTimings> timings = preferences.of(accountIds, news.kind(), news.spaceId());
        // Insert in key order, so that two transactions cannot deadlock.
        List<NewRow> rows =
                accountIds.stream()
                        .distinct()
                        .filter(account -> !account.equals(news.actorId()))
                        .sorted()
                        .map(account ->
                                row(account, Objects.requireNonNull(timings.get(account)), now))
                        .filter(row -> row.shownAt() != null || row.mailAt() != null)
                        .toList();
        if (!rows.isEmpty()) {
            summaries.markWaiting(
                    rows.stream().filter(NewRow::waitsForSummary).map(NewRow::accountId).toList());
            int inserted =
                    primary.call(connection -> NotificationRows.add(connection, news, rows, now));
            metrics.counter("dao.notifications", "kind", news.kind().name()).increment(inserted);
        }
    }

    /**
     * Like {@link #notifyAccounts}, but people who already have a notification of the kind {@code
     * other} about this subject get no second one. Theirs is delivered at the earlier of the two
     * preferred times.
     */
    @Transactional(Transactional.TxType.MANDATORY)
    public void notifyOrAdvance(
            NotificationEvent news, Collection<UUID> accountIds, NotificationKind other) {
        if (accountIds.isEmpty()) {
            return;
        }
        Set<UUID> alreadyNotified =
                primary.call(connection ->
                        NotificationRows.alreadyNotified(
                                connection, accountIds, other, news.subjectId()));
        preferences
                .of(alreadyNotified, news.kind(), news.spaceId())
                .forEach((account, timings) -> {
                    NewRow row = row(account, timings, clock.instant());
                    summaries.markWaiting(row.waitsForSummary() ? List.of(account) : List.of());
                    primary.call(connection ->
                            NotificationRows.advance(connection, row, other, news.subjectId()));
                });
        notifyAccounts(
                news,
                accountIds.stream().filter(account -> !alreadyNotified.contains(account)).toList());
    }

    private static NewRow row(UUID account, ChannelTimings timings, Instant now) {
        return new NewRow(
                account,
                Ids.next(),
                deliveryTime(timings.app(), now),
                deliveryTime(timings.mail(), now));
    }

    private static @Nullable Instant deliveryTime(Timing timing, Instant now) {
        return switch (timing) {
            case AT_ONCE -> now;
            case DAILY -> NotificationRows.NEXT_SUMMARY;
            case NEVER -> null;
        };
    }

    /**
     * Releases the notifications of some daily summaries that are due. Returns the number of
     * people.
     */
    @Transactional
    public int releaseDueSummaries() {
        List<UUID> people = summaries.takeDue(SUMMARIES_AT_ONCE);
        if (!people.isEmpty()) {
            Instant now = clock.instant();
            primary.call(connection -> {
                NotificationRows.releaseSummaries(connection, people, now);
                return people;
            });
        }
        return people.size();
    }

    /** The notifications in these mails, the oldest first. */
    public List<Notification> inMails(Collection<UUID> mailIds) {
        return mailIds.isEmpty()
                ? List.of()
                : primary.call(connection -> NotificationRows.inMails(connection, mailIds));
    }

    @Transactional
    void markRead(UUID accountId, Collection<UUID> ids) {
        Instant now = clock.instant();
        primary.call(connection -> NotificationRows.markRead(connection, accountId, ids, now));
    }

    /** Marks all notifications of a person as read that the app showed at {@code until}. */
    @Transactional
    void markReadUntil(UUID accountId, Instant until) {
        Instant now = clock.instant();
        Instant last = until.isBefore(now) ? until : now;
        primary.call(
                connection -> NotificationRows.markReadUntil(connection, accountId, last, now));
    }
}
