package com.rechain.dao.platform.storage.replica.monitor;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.time.Duration;

/** How the replica is monitored. */
@ConfigMapping(prefix = "dao.replica")
public interface ReplicaConfig {
    /** A replica that is further behind than this is not used until it has caught up. */
    @WithDefault("2s")
    Duration maxLag();

    /** How often a heartbeat is written to the primary. */
    @WithDefault("1s")
    Duration beatEvery();

    /** How often the replica is checked while it lacks the latest heartbeat. */
    @WithDefault("250ms")
    Duration checkEvery();
}
