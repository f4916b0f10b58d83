package com.rechain.dao.platform.runtime;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.time.Duration;

/** The time after which an instance counts as unused. */
@ConfigMapping(prefix = "dao.activity")
public interface ActivityConfig {
    /**
     * After so long without a request or an event, an instance looks for due work only every four
     * seconds.
     */
    @WithDefault("30s")
    Duration quietAfter();
}
