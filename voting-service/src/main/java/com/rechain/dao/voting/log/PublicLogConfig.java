package com.rechain.dao.voting.log;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The keys and witnesses of the public log. */
@ConfigMapping(prefix = "dao.public-log")
public interface PublicLogConfig {
    /**
     * The secret from which the keys for receipts and checkpoints are derived; by default the
     * internal secret. Change it to rotate them.
     */
    Optional<String> secret();

    /**
     * The witnesses that cosign checkpoints, separated by commas. Each is its verifier key, a
     * space, and its address.
     */
    Optional<List<String>> witnesses();

    /** How often the witnesses are asked while the log grows. */
    @WithDefault("10s")
    Duration witnessEvery();
}
