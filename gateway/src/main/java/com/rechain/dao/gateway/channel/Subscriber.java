package com.rechain.dao.gateway.channel;

/** Takes the messages of one channel. Called on one event loop only. */
public interface Subscriber {
    String channel();

    void receive(String message);

    /** Says whether messages are received from now on, or may be missed. */
    default void setConnected(boolean connected) {}

    /** Called about once a second. */
    default void everySecond() {}

    /** Called when the gateway stops. */
    default void stop() {}
}
