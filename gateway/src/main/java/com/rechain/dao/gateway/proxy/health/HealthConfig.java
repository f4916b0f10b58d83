package com.rechain.dao.gateway.proxy.health;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import jakarta.validation.constraints.Min;
import java.time.Duration;
import org.hibernate.validator.constraints.time.DurationMin;

/** How the readiness of the instances is checked. */
@ConfigMapping(prefix = "dao.gateway.health")
public interface HealthConfig {
    /**
     * How often the readiness of each instance is checked; an eighth as often while it gets no
     * requests.
     */
    @WithDefault("PT0.5S")
    @DurationMin(millis = 10)
    Duration every();

    /** How long a readiness check may take. */
    @WithDefault("PT1S")
    @DurationMin(millis = 10)
    Duration timeout();

    /**
     * After how many checks in a row without a response an instance counts as down. For a new
     * instance, one is enough.
     */
    @WithDefault("2")
    @Min(1)
    int silences();
}
