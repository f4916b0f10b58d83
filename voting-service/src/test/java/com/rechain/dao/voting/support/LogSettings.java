package com.rechain.dao.voting.support;

import com.rechain.dao.voting.log.PublicLogConfig;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Settings of the public log for objects that a test makes itself. */
public record LogSettings(Optional<String> secret, Optional<List<String>> witnesses)
        implements PublicLogConfig {
    @Override
    public Duration witnessEvery() {
        return Duration.ofSeconds(10);
    }
}
