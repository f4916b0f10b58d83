package com.rechain.dao.platform.domain.member;

import com.rechain.dao.platform.cache.CacheRegistry;
import com.rechain.dao.platform.cache.spec.Tags;
import com.rechain.dao.platform.security.session.ChangedMembers;
import com.rechain.dao.platform.security.session.EndedSessions;
import com.rechain.dao.platform.storage.announce.AnnouncementLease;
import com.rechain.dao.platform.storage.announce.AnnouncementListener;
import com.rechain.dao.platform.storage.announce.Announcements;
import com.rechain.dao.platform.storage.announce.Audience;
import com.rechain.dao.platform.storage.clock.PrimaryTime;
import io.quarkus.runtime.Startup;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Invalidates what instances keep about the memberships of an account. A change is announced, and
 * is also in the list that comes with the ended sessions every second. The list is read from the
 * database, so it has the changes whose announcement was lost.
 */
@Startup
@ApplicationScoped
public class MemberChanges implements AnnouncementListener {
    private static final String CHANGED = "member ";
    private static final String ALL = "members";
    private static final int MAX_NAMED = 500;

    private final Announcements announcements;
    private final CacheRegistry caches;
    private final PrimaryTime time;
    private volatile long listedAt = System.nanoTime() - 2 * ChangedMembers.COVERED.toNanos();
    private Set<ChangedMembers.Change> listed = Set.of();

    MemberChanges(
            Announcements announcements,
            EndedSessions sessions,
            CacheRegistry caches,
            PrimaryTime time) {
        this.announcements = announcements;
        this.caches = caches;
        this.time = time;
        announcements.listen(this);
        sessions.observeMembers(this::apply);
    }

    /** The tags of a cache entry that depends on the memberships of an account. */
    public static List<String> tags(UUID accountId) {
        return List.of(tag(accountId.toString()), ALL);
    }

    /** Whether entries with these tags may be used now. Ask before reading one. */
    public boolean areKnown() {
        return announcements.lease().isSettled()
                && System.nanoTime() - listedAt < AnnouncementLease.LENGTH.toNanos();
    }

    /**
     * Announces committed changes, and waits until the instances have them.
     *
     * @param revokes whether a change takes a right away. Then this returns only when no instance
     *     can grant it any more, even if Redis is down
     */
    public void announce(Collection<UUID> accountIds, boolean revokes) {
        long leasesEnd = System.nanoTime() + AnnouncementLease.LENGTH.toNanos();
        List<String> lines =
                accountIds.size() > MAX_NAMED
                        ? List.of(ALL)
                        : accountIds.stream().map(id -> CHANGED + id).toList();
        if (!announcements.tell(Audience.PLATFORM, lines).join() && revokes) {
            new CompletableFuture<Boolean>()
                    .completeOnTimeout(true, leasesEnd - System.nanoTime(), TimeUnit.NANOSECONDS)
                    .join();
        }
    }

    @Override
    public void heard(String announcement) {
        if (announcement.startsWith(CHANGED)) {
            invalidate(tag(announcement.substring(CHANGED.length())));
        } else if (announcement.equals(ALL)) {
            invalidate(ALL);
        }
    }

    private synchronized void apply(ChangedMembers members, long askedAt) {
        if (System.nanoTime() - listedAt > ChangedMembers.COVERED.toNanos()) {
            invalidate(ALL);
        }
        members.changes().stream()
                .filter(change -> !listed.contains(change))
                .forEach(change -> invalidate(tag(change.accountId().toString())));
        listed = Set.copyOf(members.changes());
        listedAt = askedAt - TimeUnit.MILLISECONDS.toNanos(members.ageMillis());
    }

    private void invalidate(String tag) {
        caches.invalidateLocally(time.latest(), tag);
    }

    private static String tag(String accountId) {
        return Tags.of("member", accountId);
    }
}
