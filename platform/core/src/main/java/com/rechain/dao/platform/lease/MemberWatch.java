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
 * Learns whose memberships have changed. A change is announced, and is also in the list that comes
 * with the ended sessions every second. The list is read from the database, so it has the changes
 * whose announcement was lost.
 */
public final class MemberWatch {
    private static final String CHANGED = "member ";
    private static final String ALL = "members";
    private static final int MAX_NAMED = 500;

    private final Consumer<String> invalidate;
    private final LongSupplier nanos;
    private volatile long listedAt;
    private Set<ChangedMembers.Change> listed = Set.of();

    /**
     * @param nanos a clock like {@link System#nanoTime}
     * @param invalidate is given the tag of each change
     */
    public MemberWatch(LongSupplier nanos, Consumer<String> invalidate) {
        this.nanos = nanos;
        listedAt = nanos.getAsLong() - 2 * ChangedMembers.COVERED.toNanos();
        this.invalidate = invalidate;
    }

    /** The tags of a cache entry that depends on the memberships of an account. */
    public static List<String> tags(UUID accountId) {
        return List.of(tag(accountId.toString()), ALL);
    }

    /** The announcements for changes of these accounts. */
    public static List<String> announcements(Collection<UUID> accountIds) {
        return accountIds.size() > MAX_NAMED
                ? List.of(ALL)
                : accountIds.stream().map(id -> CHANGED + id).toList();
    }

    /** Whether the last list is recent enough to be the second lease. */
    public boolean isCurrent() {
        return nanos.getAsLong() - listedAt < AnnouncementLease.LENGTH.toNanos();
    }

    /** Takes an announcement, which may be about something else. */
    public void heard(String announcement) {
        if (announcement.startsWith(CHANGED)) {
            invalidate.accept(tag(announcement.substring(CHANGED.length())));
        } else if (announcement.equals(ALL)) {
            invalidate.accept(ALL);
        }
    }

    /** Takes a list that was requested at {@code askedAt}. */
    public synchronized void listed(ChangedMembers members, long askedAt) {
        if (nanos.getAsLong() - listedAt > ChangedMembers.COVERED.toNanos()) {
            invalidate.accept(ALL);
        }
        members.changes().stream()
                .filter(change -> !listed.contains(change))
                .forEach(change -> invalidate.accept(tag(change.accountId().toString())));
        listed = Set.copyOf(members.changes());
        listedAt = askedAt - TimeUnit.MILLISECONDS.toNanos(members.ageMillis());
    }

    private static String tag(String accountId) {
        return "member:" + accountId;
    }
}
