package com.rechain.dao.gateway.request.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs cleanup actions exactly once when a request ends, however it ends.
 *
 * <p>No single Vert.x handler does that. The end handler is skipped if the response is closed
 * during its last write, and no handler runs after a reset in HTTP/1. So only this class may set
 * those handlers or reset a response. Used only on the event loop of the request.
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
        request.response().bodyEndHandler(_ -> markEnded());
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

    /** Aborts a response that has begun, so that the caller cannot mistake it for complete. */
    public void abort() {
        if (reached) {
            return;
        }
        Channel channel = Call.channel(request);
        if (request.version() == HttpVersion.HTTP_1_0 && channel.isOpen()) {
            // Forces a TCP reset, because a normal close would look like the end of the body.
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
        markEnded();
    }

    private void markEnded() {
        if (!reached) {
            reached = true;
            actions.forEach(Runnable::run);
        }
    }
}
