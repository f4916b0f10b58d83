package com.rechain.dao.voting.counting.closing;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import jakarta.validation.constraints.Min;
import java.time.Duration;

/** When votes are closed. */
@ConfigMapping(prefix = "dao.closing")
public interface ClosingConfig {
    /** How often this instance looks for votes that have ended. */
    @WithDefault("1s")
    Duration every();

    /**
     * How long to wait after the end before the box is locked: ballots that were received in time
     * may still be written. Must be longer than the deadline of a ballot.
     */
    @WithDefault("2s")
    Duration grace();

    /** The largest number of votes that are closed in one run. */
    @WithDefault("50")
    @Min(1)
    int batch();
}
