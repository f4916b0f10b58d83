package com.rechain.dao.voting.casting.writer.queue;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.Duration;

/** How ballots are queued and written in batches. */
@ConfigMapping(prefix = "dao.ballots")
public interface BallotWriterConfig {
    /** The number of writers of this instance. Each has its own queue, connection and proposals. */
    @WithDefault("2")
    @Min(1)
    @Max(16)
    int writers();

    /**
     * How many ballots each queue holds; a ballot beyond that gets a 503 at once. The limit must be
     * low enough that even a slow writer stores a full queue well before the deadline: ballots that
     * time out cost the others time.
     */
    @WithDefault("500")
    @Min(1)
    int queue();

    /** The largest number of ballots in one transaction. */
    @WithDefault("200")
    @Min(1)
    int batch();

    /** How long the first ballot of a batch waits for more ballots. */
    @WithDefault("2ms")
    Duration linger();

    /**
     * How long it waits for three more while ballots come often. A lone ballot never waits for
     * this.
     */
    @WithDefault("130ms")
    Duration companyWait();

    /**
     * The longest time from receiving a ballot to its response. A ballot that is still queued then
     * is not written and gets a 503.
     */
    @WithDefault("900ms")
    Duration deadline();

    /**
     * The number of shards of each tally counter. The writers of all instances spread over them.
     */
    @WithDefault("8")
    @Min(1)
    int counterShards();

    /** How long a shutdown waits until the queued ballots are written. */
    @WithDefault("10s")
    Duration drain();
}
