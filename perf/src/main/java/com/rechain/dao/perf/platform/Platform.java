package com.rechain.dao.perf.platform;

import com.rechain.dao.devstack.client.ApiClient;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;

/** The addresses and connections of a running platform, for the perf commands. */
public interface Platform extends AutoCloseable {
    /** The base URL of the public API. */
    URI gateway();

    /** The management URL of every service instance, by instance name. */
    Map<String, URI> management();

    /** The ids of its processes by name; empty if they run on another machine. */
    Map<String, Long> processes();

    /** Connects to the primary with an account that may read every schema. */
    Connection primary() throws SQLException;

    /** Connects to the replica in the same way; empty if its address is unknown. */
    Optional<Connection> replica() throws SQLException;

    /** Kafka's bootstrap servers. */
    String kafka();

    /** The address of Redis, as {@code host:port}. */
    String redis();

    default ApiClient anonymous() {
        return ApiClient.of(gateway());
    }

    @Override
    void close();
}
