package com.rechain.dao.platform.lease;

import com.rechain.dao.platform.security.session.ChangedMembers;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Invalidates cached memberships when they change. It has two sources: announcements through Redis,
 * and the list of recent changes that is polled every second with the ended sessions. That list
 * comes from the database, so it covers lost announcements.
 */
public final class MembershipInvalidator {
    private static final String CHANGED = "member ";
    private static final String ALL = "members";
    private static final int MAX_ACCOUNTS_ANNOUNCED = 500;

    private final Consumer<String> invalidate;
    private final LongSupplier nanos;
    private volatile long lastPollNanos;
    private Set<ChangedMembers.Change> lastPolled = Set.of();

    /**
     * @param nanos a clock like {@link System#nanoTime}
     * @param invalidate is called with the cache tag of each change
     */
    public MembershipInvalidator(LongSupplier nanos, Consumer<String> invalidate) {
        this.nanos = nanos;
        lastPollNanos = nanos.getAsLong() - 2 * ChangedMembers.HISTORY_LENGTH.toNanos();
        this.invalidate = invalidate;
    }

    /** The tags of a cache entry that depends on the memberships of an account. */
    public static List<String> tags(UUID accountId) {
        return List.of(tag(accountId.toString()), ALL);
    }

    /** The messages that announce these accounts' changes; one for all if there are many. */
    public static List<String> announcements(Collection<UUID> accountIds) {
        return accountIds.size() > MAX_ACCOUNTS_ANNOUNCED
                ? List.of(ALL)
                : accountIds.stream().map(id -> CHANGED + id).toList();
    }

    /** Whether the last polled list is younger than a lease, so that the cache may be used. */
    public boolean isCurrent() {
        return nanos.getAsLong() - lastPollNanos < AnnouncementLease.LENGTH.toNanos();
    }

    /** Applies an announcement about memberships, and ignores all others. */
    public void onAnnouncement(String announcement) {
        if (announcement.startsWith(CHANGED)) {
            invalidate.accept(tag(announcement.substring(CHANGED.length())));
        } else if (announcement.equals(ALL)) {
            invalidate.accept(ALL);
        }
    }

    /** Applies a polled list. If there was a gap since the last one, invalidates everything. */
    public synchronized void applyPolled(ChangedMembers members, long askedAt) {
        if (nanos.getAsLong() - lastPollNanos > ChangedMembers.HISTORY_LENGTH.toNanos()) {
            invalidate.accept(ALL);
        }
        members.changes().stream()
                .filter(change -> !lastPolled.contains(change))
                .forEach(change -> invalidate.accept(tag(change.accountId().toString())));
        lastPolled = Set.copyOf(members.changes());
        lastPollNanos = askedAt - TimeUnit.MILLISECONDS.toNanos(members.ageMillis());
    }

    private static String tag(String accountId) {
        return "member:" + accountId;
    }
}
