package com.rechain.dao.voting.box.electorate.freeze;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.Duration;

/** How electorates are fetched and frozen. */
@ConfigMapping(prefix = "dao.electorate")
public interface ElectorateConfig {
    /** How often this instance looks for votes that have started. */
    @WithDefault("1s")
    Duration every();

    /** The size of the pages that are read from user-service. */
    @WithDefault("5000")
    @Min(1)
    @Max(5000)
    int pageSize();

    /** The number of entries that are written in one transaction. */
    @WithDefault("1000")
    @Min(1)
    int chunkSize();

    /** How long an instance reserves an electorate without a renewal. Then another starts over. */
    @WithDefault("15s")
    Duration lease();

    /** The pause after the first failed attempt; doubled with each further one. */
    @WithDefault("250ms")
    Duration firstPause();

    /** The longest pause between attempts. */
    @WithDefault("10s")
    Duration longestPause();
}
