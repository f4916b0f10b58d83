package com.rechain.dao.gateway.channel;

/** Receives the messages of one Redis channel. Called on one event loop only. */
public interface ChannelSubscriber {
    String channel();

    void receive(String message);

    /** Called with true once subscribed, and with false while messages may be missed. */
    default void setConnected(boolean connected) {}

    default void everySecond() {}

    default void stop() {}
}
