package com.rechain.dao.gateway.content.cache;

import io.quarkus.runtime.configuration.MemorySize;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.time.Duration;
import java.util.Optional;
import org.hibernate.validator.constraints.time.DurationMin;

/** Settings of the micro-cache for public responses. */
@ConfigMapping(prefix = "dao.gateway.cache")
public interface CacheConfig {
    /** Whether responses are cached. */
    @WithDefault("true")
    boolean enabled();

    /** The largest size of all entries together, with their headers and keys. */
    @WithDefault("32M")
    MemorySize size();

    /** The same for the parts of pages that are kept for signed-in callers. */
    @WithDefault("32M")
    MemorySize pagesSize();

    /** The largest body that is stored. Larger ones are streamed to the caller. */
    @WithDefault("512K")
    MemorySize largestBody();

    /** The longest time that a response is fresh, unless the service calls it immutable. */
    @WithDefault("PT10S")
    Duration longestFresh();

    /**
     * The longest time that a stale response is sent while a new one is fetched. Services allow
     * more for distant caches, but from the gateway a fetch takes only milliseconds.
     */
    @WithDefault("PT1S")
    Duration longestStale();

    /** The longest time that a stale response is sent instead of an error. */
    @WithDefault("PT5M")
    Duration longestOnError();

    /** The longest time that a 404 or 410 is stored. */
    @WithDefault("PT1S")
    Duration longestNegative();

    /** How long a request waits for a fetch by another one, before it is forwarded itself. */
    @WithDefault("PT3S")
    @DurationMin(millis = 1)
    Duration patience();

    /** How long the cache remembers that the response of a path could not be stored. */
    @WithDefault("PT10S")
    Duration passFor();

    /**
     * The shortest time between two purges of the same tag. The first takes effect at once; further
     * ones within this time take effect together at its end.
     */
    @WithDefault("PT0.1S")
    Duration purgePause();

    /**
     * The Redis that announces purges and counts of requests. Without it, responses expire only by
     * their lifetime, and each gateway limits callers by itself.
     */
    Optional<String> redis();
}
