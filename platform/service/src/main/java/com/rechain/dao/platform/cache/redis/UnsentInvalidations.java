package com.rechain.dao.platform.cache.redis;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jboss.logging.Logger;

/**
 * Invalidations that Redis has not received, or may have lost in a failover. They are sent when
 * Redis is back; otherwise it would keep returning old entries. If there are too many, the rest is
 * dropped, and their entries stay until they expire.
 */
final class UnsentInvalidations {
    private static final Logger LOG = Logger.getLogger(UnsentInvalidations.class);
    private static final int MAX_UNSENT = 50_000;
    private static final Duration MAY_BE_LOST = Duration.ofSeconds(30);

    private final Map<String, InvalidationCommand> byTag = new ConcurrentHashMap<>();
    private final Cache<String, InvalidationCommand> latest =
            Caffeine.newBuilder().maximumSize(MAX_UNSENT).expireAfterWrite(MAY_BE_LOST).build();

    /** Remembers an invalidation that is being sent, in case a failover loses it. */
    void remember(InvalidationCommand sent) {
        latest.asMap().merge(sent.message().tag(), sent, InvalidationCommand::later);
    }

    /** Queues an invalidation. Returns false if it is dropped. */
    boolean add(InvalidationCommand unsent) {
        String tag = unsent.message().tag();
        if (byTag.size() >= MAX_UNSENT && !byTag.containsKey(tag)) {
            LOG.warnf(
                    "Dropped the invalidation of %s, because too many wait for Redis; old entries stay until they expire",
                    tag);
            return false;
        }
        byTag.merge(tag, unsent, InvalidationCommand::later);
        return true;
    }

    void requeueRecent() {
        latest.asMap().values().forEach(this::add);
    }

    /** Sends the invalidations with {@code sender}, until one fails. */
    void sendAll(Predicate<InvalidationCommand> sender) {
        for (Map.Entry<String, InvalidationCommand> entry : byTag.entrySet()) {
            if (!sender.test(entry.getValue())) {
                return;
            }
            byTag.remove(entry.getKey(), entry.getValue());
        }
    }
}
