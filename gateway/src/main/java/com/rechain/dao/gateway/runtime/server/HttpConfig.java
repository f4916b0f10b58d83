package com.rechain.dao.gateway.runtime.server;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import java.time.Duration;
import java.util.Optional;
import org.hibernate.validator.constraints.time.DurationMin;

/** Settings of the public HTTP server. */
@ConfigMapping(prefix = "dao.gateway.http")
public interface HttpConfig {
    /** The address it listens on. */
    @WithDefault("0.0.0.0")
    @NotBlank
    String host();

    /** The port; a negative number means any free port. */
    @WithDefault("8080")
    @Max(65535)
    int port();

    /** The name of the Quarkus TLS configuration to listen with; if not set, plain HTTP. */
    Optional<String> tlsConfigurationName();

    /** How long the headers of a request may take to arrive; after that 408. */
    @WithDefault("PT10S")
    @DurationMin(millis = 10)
    Duration headTimeout();

    /** How long a connection may be idle in both directions; after that it is closed. */
    @WithDefault("PT2M")
    @DurationMin(millis = 10)
    Duration idleTimeout();

    /** The most open connections; any more are closed at once. */
    @WithDefault("20000")
    @Min(1)
    int maxConnections();

    /** The most concurrent requests on one HTTP/2 connection. */
    @WithDefault("100")
    @Min(1)
    int maxStreams();

    /** The most requests that a caller may cancel on one HTTP/2 connection in 30 seconds. */
    @WithDefault("200")
    @Min(1)
    int maxResets();

    /** How long a shutdown waits for requests in flight. */
    @WithDefault("PT10S")
    Duration drainTimeout();
}
