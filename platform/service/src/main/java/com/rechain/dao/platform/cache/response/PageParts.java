package com.rechain.dao.platform.cache.response;

import com.rechain.dao.platform.cache.CacheRegistry;
import com.rechain.dao.platform.lease.AnnouncementLease;
import com.rechain.dao.platform.lease.PartMark;
import io.quarkus.vertx.http.runtime.CurrentVertxRequest;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/**
 * Lets the gateway keep the answer to the current request as a part of pages. Call it only for an
 * answer from caches, with the tags that invalidate those. It does nothing unless the gateway has
 * asked for a part.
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
        return current.getCurrent().request().headers().contains(PartMark.HEADER);
    }

    /** Every member of the space gets this answer, in any role, until {@code validUntil}. */
    public void forMembers(UUID spaceId, Instant validUntil, List<String> tags) {
        mark(spaceId.toString(), validUntil, false, tags);
    }

    /** The same for figures that may be a second old. */
    public void laggingForMembers(UUID spaceId, Instant validUntil, List<String> tags) {
        mark(spaceId.toString(), validUntil, true, tags);
    }

    /** The answer is for the caller alone. It also ends with a change of their memberships. */
    public void forCaller(List<String> tags) {
        mark(PartMark.CALLER, PreparedResponse.FOREVER, false, tags);
    }

    public void forAnyone(List<String> tags) {
        mark(PartMark.ANYONE, PreparedResponse.FOREVER, false, tags);
    }

    private void mark(String readers, Instant validUntil, boolean mayLag, List<String> tags) {
        if (isAsked() && !caches.hasAnsweredWithOldData()) {
            Instant now = clock.instant();
            Instant latest = now.plus(AnnouncementLease.LONGEST_KEPT);
            Duration left = Duration.between(now, validUntil.isAfter(latest) ? latest : validUntil);
            PartMark mark = new PartMark(readers, Math.max(0, left.toMillis()), mayLag, tags);
            current.getCurrent().response().putHeader(PartMark.HEADER, mark.write());
        }
    }
}
