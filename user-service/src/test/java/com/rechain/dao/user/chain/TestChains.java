package com.rechain.dao.user.chain;

import com.rechain.dao.test.chain.SharedChain;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.Map;

/** Builds chains from environment variables, as an operator sets them. */
public final class TestChains {
    private TestChains() {}

    public static Chains of(Map<String, String> environment) {
        return new Chains(
                new SmallRyeConfigBuilder()
                        .withSources(new EnvConfigSource(environment, 300))
                        .build(),
                new SimpleMeterRegistry());
    }

    /** The shared anvil under this id, with a quota of its own. */
    public static Chains anvilAs(long id) {
        return of(
                Map.of(
                        "DAO_CHAINS_" + id + "_RPC_URLS",
                        SharedChain.provider(0).url(),
                        "DAO_CHAINS_" + id + "_CALLS_PER_DAY",
                        "1000"));
    }
}
