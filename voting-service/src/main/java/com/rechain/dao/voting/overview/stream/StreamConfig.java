package com.rechain.dao.voting.overview.stream;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import jakarta.validation.constraints.Min;
import java.time.Duration;

/** How live streams are updated, and how many may be open. The limits are for each instance. */
@ConfigMapping(prefix = "dao.streams")
public interface StreamConfig {
    /** The most open streams; further ones get 503. */
    @WithDefault("${dao.streams.most}")
    @Min(1)
    int max();

    /** The most open streams of one account; further ones get 429. */
    @WithDefault("${dao.streams.most-per-account}")
    @Min(1)
    int maxPerAccount();

    /**
     * The most open streams of one network address without an access token; further ones get 429. A
     * school or an office may have one address for all its people.
     */
    @WithDefault("${dao.streams.most-per-address}")
    @Min(1)
    int maxPerAddress();

    /** An alias of {@code DAO_STREAMS_MAX}, which wins if both are set. */
    @WithDefault("5000")
    int most();

    /** An alias of {@code DAO_STREAMS_MAX_PER_ACCOUNT}, which wins if both are set. */
    @WithDefault("20")
    int mostPerAccount();

    /** An alias of {@code DAO_STREAMS_MAX_PER_ADDRESS}, which wins if both are set. */
    @WithDefault("500")
    int mostPerAddress();

    /** The shortest time between two updates of a vote. Changes in between share one update. */
    @WithDefault("1s")
    Duration pause();

    /**
     * How often a watched vote is read although no change was announced: its state also changes
     * with time, and an announcement can get lost.
     */
    @WithDefault("5s")
    Duration refresh();

    /** How often each stream gets a sign of life, so that proxies keep its connection. */
    @WithDefault("15s")
    Duration heartbeat();
}
