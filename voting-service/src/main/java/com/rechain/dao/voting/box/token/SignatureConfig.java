package com.rechain.dao.voting.box.token;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.time.Duration;

/** How the signatures of wallets are checked. */
@ConfigMapping(prefix = "dao.signatures")
public interface SignatureConfig {
    /**
     * How long a ballot waits for a node to check a contract's signature. A token vote is counted
     * that much later. Keep it below the gateway's deadline of an attempt.
     */
    @WithDefault("2s")
    Duration deadline();
}
