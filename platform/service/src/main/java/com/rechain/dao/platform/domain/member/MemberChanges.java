package com.rechain.dao.platform.domain.member;

import com.rechain.dao.platform.cache.CacheRegistry;
import com.rechain.dao.platform.lease.AnnouncementLease;
import com.rechain.dao.platform.lease.Audience;
import com.rechain.dao.platform.lease.MembershipInvalidator;
import com.rechain.dao.platform.security.session.EndedSessions;
import com.rechain.dao.platform.storage.announce.AnnouncementListener;
import com.rechain.dao.platform.storage.announce.Announcements;
import com.rechain.dao.platform.storage.clock.PrimaryTime;
import io.quarkus.runtime.Startup;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Notifies all instances of changed memberships, and invalidates this instance's cache. */
@Startup
@ApplicationScoped
public class MemberChanges implements AnnouncementListener {
    private final Announcements announcements;
    private final MembershipInvalidator watch;

    MemberChanges(
            Announcements announcements,
            EndedSessions sessions,
            CacheRegistry caches,
            PrimaryTime time) {
        this.announcements = announcements;
        watch =
                new MembershipInvalidator(
                        System::nanoTime, tag -> caches.invalidateLocally(time.latest(), tag));
        announcements.listen(this);
        sessions.observeMembers(watch::applyPolled);
    }

    /** The tags of a cache entry that depends on the memberships of an account. */
    public static List<String> tags(UUID accountId) {
        return MembershipInvalidator.tags(accountId);
    }

    /** Whether cached memberships may be used now. Check this before each read. */
    public boolean isCacheUsable() {
        return announcements.lease().isSettled() && watch.isCurrent();
    }

    /**
     * Announces committed changes, and waits until the instances have applied them.
     *
     * @param revokes whether a change takes a permission away. Then this returns only when no
     *     instance can still grant it, even if Redis is down
     */
    public void announce(Collection<UUID> accountIds, boolean revokes) {
        long leasesEndNanos = System.nanoTime() + AnnouncementLease.LENGTH.toNanos();
        List<String> lines = MembershipInvalidator.announcements(accountIds);
        if (!announcements.announce(Audience.PLATFORM, lines).join() && revokes) {
            // Unconfirmed: wait until every instance's cache lease has expired.
            new CompletableFuture<Boolean>()
                    .completeOnTimeout(
                            true, leasesEndNanos - System.nanoTime(), TimeUnit.NANOSECONDS)
                    .join();
        }
    }

    @Override
    public void onAnnouncement(String announcement) {
        watch.onAnnouncement(announcement);
    }
}
