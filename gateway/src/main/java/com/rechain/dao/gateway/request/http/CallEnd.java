package com.rechain.dao.gateway.request.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tells once that a request has ended, however it did, so that what it holds is given back.
 *
 * <p>No handler of Vert.x does that alone. Its end handler is skipped if the response is closed
 * during its last write, and no handler at all runs after a reset in HTTP/1. So only this class
 * sets those handlers and resets a response. Used only on the event loop of the request.
 */
public final class CallEnd {
    private static final long HTTP_2_INTERNAL_ERROR = 2;

    private final HttpServerRequest request;
    private final List<Runnable> actions = new ArrayList<>(2);
    private @Nullable Runnable cancellation;
    private boolean reached;

    CallEnd(HttpServerRequest request) {
        this.request = request;
        // The connection of a pipelined request may have closed while it waited.
        this.reached = !Call.channel(request).isOpen();
        request.response().bodyEndHandler(_ -> reach());
        request.response().closeHandler(_ -> cutOff());
    }

    /** Runs {@code action} when the request ends, or now if it has. */
    public void always(Runnable action) {
        if (reached) {
            action.run();
        } else {
            actions.add(action);
        }
    }

    /**
     * Runs {@code cancel} if the request ends before its response is complete. Each step of a
     * request replaces the cancellation of the step before.
     */
    public void ifCutOff(Runnable cancel) {
        cancellation = cancel;
    }

    /** Breaks off a response that has begun, so that the caller cannot take it for complete. */
    public void abort() {
        if (reached) {
            return;
        }
        Channel channel = Call.channel(request);
        if (request.version() == HttpVersion.HTTP_1_0 && channel.isOpen()) {
            // A normal close would be the end of the body. This makes it a TCP reset.
            channel.config().setOption(ChannelOption.SO_LINGER, 0);
        }
        request.response().reset(HTTP_2_INTERNAL_ERROR);
        cutOff();
    }

    public boolean isReached() {
        return reached;
    }

    private void cutOff() {
        if (!reached && cancellation != null) {
            Runnable cancel = cancellation;
            cancellation = null;
            cancel.run();
        }
        reach();
    }

    private void reach() {
        if (!reached) {
            reached = true;
            actions.forEach(Runnable::run);
        }
    }
}
