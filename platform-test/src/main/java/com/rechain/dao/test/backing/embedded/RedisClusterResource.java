package com.rechain.dao.test.backing.embedded;

import com.rechain.dao.devstack.backing.RedisCluster;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import java.util.List;
import java.util.Map;

/**
 * Gives a service under test its own Redis Cluster of three masters, configured with the settings
 * that operators use. Test fields of type {@link RedisCluster} are filled in.
 */
public final class RedisClusterResource implements QuarkusTestResourceLifecycleManager {
    private static final RedisGroups<RedisCluster> GROUPS =
            new RedisGroups<>("cluster", RedisCluster::new);

    @Override
    public Map<String, String> start() {
        List<Integer> ports = RedisCluster.freePorts();
        RedisCluster cluster = GROUPS.make(ports);
        cluster.start();
        return Map.of(
                "DAO_REDIS_MODE",
                "cluster",
                "quarkus.redis.hosts",
                cluster.hosts(),
                // A long timeout, so that a slow response is not treated as a Redis outage.
                "dao.cache.redis-timeout",
                "PT10S");
    }

    @Override
    public void stop() {
        GROUPS.find().close();
    }

    @Override
    public void inject(TestInjector injector) {
        injector.injectIntoFields(GROUPS.find(), new TestInjector.MatchesType(RedisCluster.class));
    }
}
