package com.rechain.dao.platform.background.event.outbox;

import com.rechain.dao.platform.storage.sql.ShardSlot;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.Duration;
import java.util.Optional;

/** Where the events of a service are sent, and how often. */
@ConfigMapping(prefix = "dao.outbox")
public interface OutboxConfig {
    /** The topic for the events of this service. Without one, nothing is relayed. */
    Optional<String> topic();

    /**
     * How long the relay waits between batches; five times as long while there are few events. All
     * events but those of ballots and tallies wake it earlier.
     */
    @WithDefault("200ms")
    Duration pollEvery();

    /** How many events are relayed in one transaction. */
    @WithDefault("500")
    int batchSize();

    /**
     * How many relays share the outbox, each with its own lease. If the schema is sharded, use the
     * number of shards or a multiple of it.
     */
    @WithDefault("1")
    @Min(1)
    @Max(ShardSlot.COUNT)
    int relays();

    /**
     * How long the broker may take to acknowledge a batch before the relay gives up and retries.
     */
    @WithDefault("5s")
    Duration sendTimeout();
}
