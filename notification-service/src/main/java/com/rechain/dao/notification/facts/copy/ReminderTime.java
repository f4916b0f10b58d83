package com.rechain.dao.notification.facts.copy;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Computes when the reminder of a vote is due. */
public final class ReminderTime {
    private static final Duration MAX_BEFORE_END = Duration.ofHours(24);
    private static final Duration MIN_AFTER_OPENING = Duration.ofMinutes(20);
    private static final Duration MIN_APART = Duration.ofHours(1);

    private ReminderTime() {}

    /**
     * Returns the time when a third of the voting period is left, but at most a day. Returns null
     * if that is right after the opening, as in votes of less than half an hour.
     *
     * @param announcedAt when people were notified that voting has begun
     */
    public static @Nullable Instant of(Instant startedAt, Instant endsAt, Instant announcedAt) {
        Duration third =
                Duration.between(startedAt, endsAt).dividedBy(3).truncatedTo(ChronoUnit.SECONDS);
        Instant due = endsAt.minus(third.compareTo(MAX_BEFORE_END) < 0 ? third : MAX_BEFORE_END);
        return due.isBefore(announcedAt.plus(MIN_AFTER_OPENING)) ? null : due;
    }

    /**
     * The earliest reminder time. Users who get a daily summary are reminded a whole day before the
     * end, because the vote could otherwise be over before their next summary.
     */
    static @Nullable Instant first(Instant startedAt, Instant endsAt, Instant announcedAt) {
        Instant regular = of(startedAt, endsAt, announcedAt);
        Instant summaryReminder = endsAt.minus(MAX_BEFORE_END);
        boolean isEarlier =
                regular != null
                        && summaryReminder.isAfter(announcedAt)
                        && summaryReminder.plus(MIN_APART).isBefore(regular);
        return isEarlier ? summaryReminder : regular;
    }

    /** The regular (not daily summary) reminder time; empty unless it is after {@code now}. */
    public static Optional<Instant> regularIfUpcoming(KnownProposal proposal, Instant now) {
        return Optional.ofNullable(proposal.startedAt())
                .map(startedAt -> of(startedAt, proposal.endsAt(), startedAt))
                .filter(now::isBefore);
    }
}
