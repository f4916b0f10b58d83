package com.rechain.dao.devstack.backing;

import java.time.Duration;

/**
 * A server that the platform needs, such as a database or Kafka, on the loopback interface. Has
 * methods to stop, kill and freeze it.
 */
public interface BackingServer {

    String name();

    /** Its port, which stays the same after a restart. */
    int port();

    boolean alive();

    /**
     * Starts it with the data it had before. It may not answer until {@link #awaitReady} returns.
     */
    void start();

    /** Waits until it answers; throws if it ends or the time is up. */
    void awaitReady(Duration limit);

    /** Waits until it answers, long enough for a machine that is busy with other work. */
    default void awaitReady() {
        awaitReady(Duration.ofMinutes(5));
    }

    /** Shuts it down. */
    void stop();

    /** Kills it, as a crash would. */
    void kill();

    /** Freezes it: connections stay open, but it does not respond. */
    void pause();

    void resume();

    /** Its address as {@code host:port}. */
    default String address() {
        return "127.0.0.1:" + port();
    }
}
