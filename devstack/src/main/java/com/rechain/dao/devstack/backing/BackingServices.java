package com.rechain.dao.devstack.backing;

import com.rechain.dao.devstack.launch.Progress;

/** The servers that the platform needs, as processes or in containers. */
public interface BackingServices extends AutoCloseable {

    Database primary();

    /** The read-only replica of the primary. */
    Database replica();

    BackingServer redis();

    BackingServer kafka();

    /** The generated secrets, including the passwords of the database accounts. */
    Secrets secrets();

    /**
     * Starts the servers that do not run, and waits until all are ready, with schemas and accounts.
     */
    void start(Progress progress);

    /** Shuts all servers down. */
    @Override
    void close();
}
