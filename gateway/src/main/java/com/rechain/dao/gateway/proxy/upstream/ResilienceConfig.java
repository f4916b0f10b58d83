package com.rechain.dao.gateway.proxy.upstream;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import jakarta.validation.constraints.DecimalMax;
import jakarta.validation.constraints.DecimalMin;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.Duration;
import org.hibernate.validator.constraints.time.DurationMin;

/** How the gateway deals with overload and with failing instances. */
@ConfigMapping(prefix = "dao.gateway.resilience")
public interface ResilienceConfig {
    /**
     * The most concurrent requests to one instance, for all event loops together. The limit falls
     * if the instance does not respond in time; further requests get 503. At 4,500 requests a
     * second, a pause of 60 ms makes 270 of them wait. That is no overload, so the limit must be
     * much higher.
     */
    @WithDefault("1024")
    @Min(1)
    int maxRequests();

    /** The most open streams at one instance; further ones get 503. */
    @WithDefault("5000")
    @Min(1)
    int maxStreams();

    /**
     * The most uploads at one instance at the same time; further ones get 503. Most of them wait
     * for a slow line.
     */
    @WithDefault("200")
    @Min(1)
    int maxUploads();

    /**
     * The longest time that a new instance gets fewer requests than the others. It ends as soon as
     * the instance is as fast as they are.
     */
    @WithDefault("PT30S")
    Duration slowStart();

    BreakerConfig breaker();

    EjectionConfig ejection();

    RetryConfig retry();

    OverloadConfig overload();

    /** When an instance or the gateway counts as overloaded. */
    interface OverloadConfig {
        /** How long a vote or a read may take. If over a tenth take longer, the limit falls. */
        @WithDefault("PT0.25S")
        @DurationMin(millis = 1)
        Duration inTime();

        /** How often the limit of concurrent requests is adjusted. */
        @WithDefault("PT0.1S")
        @DurationMin(millis = 1)
        Duration window();

        /** The lowest limit of concurrent requests to an instance. */
        @WithDefault("8")
        @Min(1)
        int least();

        /** How long requests may wait in the gateway itself before it rejects some. */
        @WithDefault("PT0.1S")
        @DurationMin(millis = 1)
        Duration loopDelay();
    }

    /** When to stop requests to an instance that fails many of them. */
    interface BreakerConfig {
        /** How many of the last results of an instance its circuit breaker looks at. */
        @WithDefault("20")
        @Min(1)
        @Max(64)
        int window();

        /** The ratio of failures among the last results that opens the circuit breaker. */
        @WithDefault("0.5")
        @DecimalMin("0.01")
        @DecimalMax("1")
        double failureRatio();

        /** How long the circuit breaker stays open before one request is tried. */
        @WithDefault("PT2S")
        @DurationMin(millis = 1)
        Duration pause();
    }

    /** When to leave out an instance that fails several times in a row. */
    interface EjectionConfig {
        /** After how many failures in a row an instance is left out. */
        @WithDefault("3")
        @Min(1)
        int failures();

        /** How long an instance is left out the first time; each further time twice as long. */
        @WithDefault("PT1S")
        @DurationMin(millis = 1)
        Duration shortest();

        /** The longest time that a failing instance is left out. */
        @WithDefault("PT30S")
        @DurationMin(millis = 1)
        Duration longest();
    }

    /** When to retry a request. Only requests that are safe to repeat are retried. */
    interface RetryConfig {
        /** The most attempts after the first. */
        @WithDefault("2")
        @Min(0)
        @Max(2)
        int most();

        /** The share of retries among all requests to a service. */
        @WithDefault("0.1")
        @DecimalMin("0")
        @DecimalMax("1")
        double budget();

        /** How many retries are allowed at once, for example right after the start. */
        @WithDefault("10")
        @Min(0)
        int reserve();

        /** The longest pause before a retry. It is random, so that retries are spread out. */
        @WithDefault("PT0.025S")
        Duration jitter();
    }
}
