package com.rechain.dao.platform.cache.response;

import com.rechain.dao.platform.cache.CacheRegistry;
import com.rechain.dao.platform.lease.AnnouncementLease;
import com.rechain.dao.platform.lease.PagePartCacheRules;
import io.quarkus.vertx.http.runtime.CurrentVertxRequest;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/**
 * Sets the header that allows the gateway to cache the current response, as one part of a web app
 * page. Call it only for a response that comes from caches, with the tags that invalidate those. It
 * does nothing unless the gateway has requested a part.
 */
@ApplicationScoped
public class PageParts {
    private final CurrentVertxRequest current;
    private final CacheRegistry caches;
    private final Clock clock;

    PageParts(CurrentVertxRequest current, CacheRegistry caches, Clock clock) {
        this.current = current;
        this.caches = caches;
        this.clock = clock;
    }

    /** Whether the gateway asks for a part of a page. */
    public boolean isAsked() {
        return current.getCurrent().request().headers().contains(PagePartCacheRules.HEADER);
    }

    /** Shares the response among all members of the space, until {@code validUntil}. */
    public void forMembers(UUID spaceId, Instant validUntil, List<String> tags) {
        mark(spaceId.toString(), validUntil, false, tags);
    }

    /** Like {@link #forMembers}, for figures that may be a second out of date. */
    public void laggingForMembers(UUID spaceId, Instant validUntil, List<String> tags) {
        mark(spaceId.toString(), validUntil, true, tags);
    }

    /** Caches the response for the caller only. A change of their memberships drops it too. */
    public void forCaller(List<String> tags) {
        mark(PagePartCacheRules.CALLER, PreparedResponse.FOREVER, false, tags);
    }

    public void forAnyone(List<String> tags) {
        mark(PagePartCacheRules.ANYONE, PreparedResponse.FOREVER, false, tags);
    }

    private void mark(String readers, Instant validUntil, boolean mayLag, List<String> tags) {
        if (isAsked() && !caches.hasServedStaleData() && !caches.isMissingInvalidations()) {
            Instant now = clock.instant();
            Instant latest = now.plus(AnnouncementLease.MAX_CACHE_AGE);
            Duration left = Duration.between(now, validUntil.isAfter(latest) ? latest : validUntil);
            PagePartCacheRules mark =
                    new PagePartCacheRules(readers, Math.max(0, left.toMillis()), mayLag, tags);
            current.getCurrent().response().putHeader(PagePartCacheRules.HEADER, mark.write());
        }
    }
}
