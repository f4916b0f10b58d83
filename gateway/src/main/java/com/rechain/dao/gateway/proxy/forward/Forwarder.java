package com.rechain.dao.gateway.proxy.forward;

import com.rechain.dao.gateway.proxy.forward.connection.DeadlineConfig;
import com.rechain.dao.gateway.proxy.forward.connection.HttpClients;
import com.rechain.dao.gateway.proxy.load.EventLoopDelay;
import com.rechain.dao.gateway.proxy.measure.GatewayMetrics;
import com.rechain.dao.gateway.proxy.upstream.ResilienceConfig;
import com.rechain.dao.gateway.proxy.upstream.Upstreams;
import com.rechain.dao.gateway.request.http.Call;
import com.rechain.dao.gateway.request.http.RequestChecks;
import com.rechain.dao.gateway.request.http.RequestHeaders;
import com.rechain.dao.gateway.request.route.Route;
import com.rechain.dao.platform.telemetry.Tracing;
import io.vertx.core.Vertx;

/** Forwards the requests of one event loop to the services. */
public final class Forwarder {
    final Vertx vertx;
    final Upstreams upstreams;
    final RequestChecks checks;
    final RequestHeaders headers;
    final DeadlineConfig deadlines;
    final ResilienceConfig resilience;
    final GatewayMetrics metrics;
    final Tracing tracing;
    final HttpClients clients;
    final EventLoopDelay loopDelay;
    final AttemptTimeouts timeouts;
    final EventStreams eventStreams = new EventStreams();

    public Forwarder(
            Vertx vertx,
            Upstreams upstreams,
            RequestChecks checks,
            RequestHeaders headers,
            DeadlineConfig deadlines,
            ResilienceConfig resilience,
            GatewayMetrics metrics,
            Tracing tracing) {
        this.vertx = vertx;
        this.upstreams = upstreams;
        this.checks = checks;
        this.headers = headers;
        this.deadlines = deadlines;
        this.resilience = resilience;
        this.metrics = metrics;
        this.tracing = tracing;
        this.clients = new HttpClients(vertx, deadlines, resilience);
        this.loopDelay = new EventLoopDelay(vertx, resilience.overload().loopDelay().toNanos());
        this.timeouts = new AttemptTimeouts(vertx);
    }

    /** Forwards {@code call} to the service of {@code route} and streams the response back. */
    public void forward(Call call, Route route) {
        new ProxyExchange(this, call, route, new ResponseHandler.ToCaller(call)).startForCaller();
    }

    /**
     * Forwards {@code call} to the service of {@code route} and passes the response to {@code
     * handler}. Continues even if the caller disconnects or already has a response. The call must
     * have no body.
     *
     * @return cancels the exchange; must run on this event loop
     */
    public Runnable fetch(Call call, Route route, ResponseHandler handler) {
        ProxyExchange exchange = new ProxyExchange(this, call, route, handler);
        exchange.start();
        return exchange::cancel;
    }

    /** Ends the event streams, so that their callers reconnect to another gateway. */
    public void endEventStreams() {
        eventStreams.endAll();
    }

    public void close() {
        loopDelay.stop();
        timeouts.stop();
        clients.close();
    }
}
