package com.rechain.dao.gateway.content.cache;

import com.rechain.dao.gateway.proxy.forward.Forwarder;
import com.rechain.dao.gateway.request.http.Call;
import com.rechain.dao.gateway.request.route.Route;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.function.Consumer;

/**
 * A request that waits for a {@link CacheFetch}, with the event loop on which it must continue.
 *
 * @param purgesBefore the number of cache invalidations when the request arrived; its response must
 *     reflect all of them
 * @param retries how often the fetched response was already invalidated and was fetched again
 */
record WaitingRequest(
        CacheKey key,
        Call call,
        Route route,
        Forwarder forwarder,
        Context context,
        long purgesBefore,
        int retries) {
    static WaitingRequest of(
            CacheKey key, Call call, Route route, Forwarder forwarder, long purges) {
        Context context = call.vertx().getOrCreateContext();
        return new WaitingRequest(key, call, route, forwarder, context, purges, 0);
    }

    /** The same request, to wait once more for a response that is newer than {@code purges}. */
    WaitingRequest retry(long purges) {
        return new WaitingRequest(key, call, route, forwarder, context, purges, retries + 1);
    }

    /** Runs {@code action} on the request's event loop, unless the caller has disconnected. */
    void resume(Consumer<WaitingRequest> action) {
        if (Vertx.currentContext() == context) {
            run(action);
        } else {
            context.runOnContext(_ -> run(action));
        }
    }

    boolean isAbandoned() {
        return call.callerDisconnected();
    }

    private void run(Consumer<WaitingRequest> action) {
        if (!isAbandoned()) {
            action.accept(this);
        }
    }
}
