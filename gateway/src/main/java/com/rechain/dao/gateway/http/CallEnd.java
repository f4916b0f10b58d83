package com.rechain.dao.gateway.http;

import io.vertx.core.http.HttpServerResponse;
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
    private final HttpServerResponse response;
    private final List<Runnable> actions = new ArrayList<>(2);
    private @Nullable Runnable cancellation;
    private boolean reached;

    /**
     * @param connected false for a pipelined request whose connection has closed while it waited
     */
    CallEnd(HttpServerResponse response, boolean connected) {
        this.response = response;
        this.reached = !connected;
        response.bodyEndHandler(_ -> reach());
        response.closeHandler(_ -> cutOff());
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
        if (!reached) {
            response.reset();
            cutOff();
        }
    }

    boolean isReached() {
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
