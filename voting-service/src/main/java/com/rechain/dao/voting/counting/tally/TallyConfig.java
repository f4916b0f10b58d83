package com.rechain.dao.voting.counting.tally;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.time.Duration;

/** How long running tallies are cached, and how often they are announced. */
@ConfigMapping(prefix = "dao.tally")
public interface TallyConfig {
    /** How long each of the two cache tiers may keep a tally. A tally is at most twice as old. */
    @WithDefault("500ms")
    Duration cached();

    /** The shortest time between two announcements of the same tally, over all instances. */
    @WithDefault("1s")
    Duration announceEvery();
}
