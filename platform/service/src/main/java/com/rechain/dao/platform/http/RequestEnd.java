package com.rechain.dao.platform.http;

import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.vertx.core.net.impl.ConnectionBase;
import io.vertx.ext.web.RoutingContext;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs an action exactly once when a request ends, for whatever reason. The end handlers of Vert.x
 * do not run if the service itself closes or resets the response, or if the client has already
 * disconnected.
 */
public final class RequestEnd {
    private RequestEnd() {}

    /** Runs {@code action} when the response has ended or the connection is closed. */
    public static void always(RoutingContext request, Runnable action) {
        AtomicBoolean ended = new AtomicBoolean();
        Runnable once =
                () -> {
                    if (ended.compareAndSet(false, true)) {
                        action.run();
                    }
                };
        ChannelFuture closed =
                ((ConnectionBase) request.request().connection()).channel().closeFuture();
        ChannelFutureListener onClose = _ -> once.run();
        closed.addListener(onClose);
        request.addEndHandler(_ -> {
            closed.removeListener(onClose);
            once.run();
        });
    }
}
