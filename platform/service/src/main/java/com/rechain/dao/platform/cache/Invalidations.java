package com.rechain.dao.platform.cache;

import com.rechain.dao.platform.storage.clock.PrimaryTime;
import com.rechain.dao.platform.storage.sql.AfterCommit;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Collection;

/** Invalidates cached entries in all instances when a change is committed. */
@ApplicationScoped
public class Invalidations {
    private final CacheRegistry caches;
    private final PrimaryTime time;

    Invalidations(CacheRegistry caches, PrimaryTime time) {
        this.caches = caches;
        this.time = time;
    }

    /** Invalidates entries with one of {@code tags} now. For a change that is already committed. */
    public void now(Collection<String> tags) {
        caches.invalidate(time.latest(), tags);
    }

    /**
     * Invalidates the tags once the current transaction has committed and returned its connection.
     *
     * @throws IllegalStateException if there is no transaction
     */
    public void afterCommit(Collection<String> tags) {
        AfterCommit.run(() -> now(tags));
    }
}
