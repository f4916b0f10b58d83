package com.rechain.dao.gateway.content.cache.purge;

import com.rechain.dao.gateway.channel.ChannelSubscriber;
import io.vertx.core.Vertx;
import java.time.Duration;

/**
 * Applies the purges (cache invalidations) that the services publish through Redis. After a
 * reconnect it purges everything, because it may have missed some.
 */
public final class PurgeListener implements ChannelSubscriber {
    /** The channel for purges. A message is a list of tags with commas between them. */
    public static final String CHANNEL = "dao:edge:purge";

    private final PurgeTarget cache;
    private final PurgeThrottle throttle;

    public PurgeListener(Vertx vertx, Duration pause, PurgeTarget cache) {
        this.cache = cache;
        this.throttle = new PurgeThrottle(vertx, pause, cache::purge);
    }

    @Override
    public String channel() {
        return CHANNEL;
    }

    @Override
    public void receive(String message) {
        throttle.purge(PurgeHistory.tags(message));
    }

    @Override
    public void setConnected(boolean connected) {
        if (connected) {
            cache.purgeAll();
        }
        cache.setPurgesReceived(connected);
    }
}
