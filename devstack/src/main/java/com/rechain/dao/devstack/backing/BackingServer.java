package com.rechain.dao.devstack.backing;

import java.time.Duration;

/**
 * A server that the platform needs, such as a database or Kafka, on the loopback interface. Has
 * methods to stop, kill and freeze it.
 */
public interface BackingServer {

    String name();

    /** The server's port, which stays the same after a restart. */
    int port();

    boolean alive();

    /** Starts the server with its existing data; {@link #awaitReady} waits for it. */
    void start();

    /** Waits until the server responds; throws if it exits or the timeout passes. */
    void awaitReady(Duration limit);

    /** Waits until the server responds, with a timeout that suits a busy machine. */
    default void awaitReady() {
        awaitReady(Duration.ofMinutes(5));
    }

    default void startAndAwait() {
        start();
        awaitReady();
    }

    /** Shuts the server down cleanly. */
    void stop();

    /** Kills the server, as a crash would. */
    void kill();

    /** Freezes the server: connections stay open, but it does not respond. */
    void pause();

    void resume();

    /** The server's address as {@code host:port}. */
    default String address() {
        return "127.0.0.1:" + port();
    }
}
