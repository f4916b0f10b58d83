package com.rechain.dao.gateway.proxy.forward.connection;

import com.rechain.dao.gateway.request.route.Traffic;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import io.smallrye.config.WithName;
import java.time.Duration;
import org.hibernate.validator.constraints.time.DurationMin;

/** How long requests may take to arrive, and the services to respond. */
@ConfigMapping(prefix = "dao.gateway.deadline")
public interface DeadlineConfig {
    /** How long connecting to an instance may take. */
    @WithDefault("PT1S")
    @DurationMin(millis = 10)
    Duration connect();

    /**
     * How long it may take until a response begins, with all attempts. Also how long a request body
     * may take to arrive.
     */
    @WithDefault("PT10S")
    @WithName("answer")
    @DurationMin(millis = 10)
    Duration response();

    /** How long it may take until a response begins, on routes that upload lists. */
    @WithDefault("PT60S")
    @WithName("bulk-answer")
    @DurationMin(millis = 10)
    Duration bulkResponse();

    /** How long an upload may take to arrive and to be answered: 10 MB at 20 kB/s. */
    @WithDefault("PT10M")
    @DurationMin(millis = 10)
    Duration upload();

    /** The longest pause within an upload. The caller can continue it later. */
    @WithDefault("PT30S")
    @DurationMin(millis = 10)
    Duration uploadPause();

    /** How long the response to an upload may take after its last part has arrived. */
    @WithDefault("PT20S")
    @WithName("upload-answer")
    @DurationMin(millis = 10)
    Duration uploadResponse();

    /** How long one attempt may take if another instance can be tried afterwards. */
    @WithDefault("PT3S")
    @DurationMin(millis = 10)
    Duration attempt();

    /** The longest pause within a response, also if it is the caller who does not read. */
    @WithDefault("PT30S")
    @DurationMin(millis = 10)
    Duration silence();

    /** The longest pause within a stream. Services send heartbeats far more often. */
    @WithDefault("PT2M")
    @DurationMin(millis = 10)
    Duration streamSilence();

    /** The longest pause within a response, in milliseconds. */
    default long silenceMillis(Traffic traffic) {
        Duration silence = traffic == Traffic.STREAM ? streamSilence() : silence();
        // The time before a response begins counts as a pause too, but has its own deadline.
        return Math.max(silence.toMillis(), responseMillis(traffic) + 2_000);
    }

    /** How long a response may take to begin, in milliseconds. */
    default long responseMillis(Traffic traffic) {
        return switch (traffic) {
            case BULK -> bulkResponse().toMillis();
            case UPLOAD -> upload().toMillis();
            case PLAIN, STREAM -> response().toMillis();
        };
    }
}
