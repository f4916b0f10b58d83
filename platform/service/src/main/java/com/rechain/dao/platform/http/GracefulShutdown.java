package com.rechain.dao.platform.http;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.quarkus.runtime.ShutdownDelayInitiatedEvent;
import io.quarkus.vertx.http.runtime.filters.Filters;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.RoutingContext;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jboss.logging.Logger;

/**
 * Stops a service without failing any request. It first becomes unready, so that it gets no new
 * requests, and after a delay waits for the running ones. Quarkus would close their connections at
 * once, or, with {@code quarkus.shutdown.timeout}, always wait for the full time.
 */
@Singleton
public class GracefulShutdown implements MeterBinder {
    private static final Logger LOG = Logger.getLogger(GracefulShutdown.class);
    private static final int FILTER_PRIORITY = 1001;

    private final ShutdownConfig config;
    // Each request is a party of the phaser, and so is this object. The phase advances when all
    // have arrived.
    private final Phaser inFlight = new Phaser(1);
    private volatile boolean stopping;

    GracefulShutdown(ShutdownConfig config) {
        this.config = config;
    }

    void register(@Observes Filters filters) {
        filters.register(this::watch, FILTER_PRIORITY);
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        Gauge.builder("dao.open.requests", this, GracefulShutdown::runningRequests)
                .register(registry);
    }

    /** Quarkus closes the connections after this, and then fires {@code ShutdownEvent}. */
    void drain(@Observes @Priority(1) ShutdownDelayInitiatedEvent event)
            throws InterruptedException {
        stopping = true;
        Thread.sleep(config.delay());
        int phase = inFlight.arriveAndDeregister();
        try {
            inFlight.awaitAdvanceInterruptibly(
                    phase, config.timeout().toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException _) {
            LOG.warnf(
                    "%d requests are still running after %s; stopping anyway",
                    inFlight.getUnarrivedParties(), config.timeout());
        }
    }

    boolean isStopping() {
        return stopping;
    }

    int runningRequests() {
        return inFlight.getRegisteredParties() - (stopping ? 0 : 1);
    }

    private void watch(RoutingContext context) {
        if (stopping) {
            context.response().putHeader(HttpHeaders.CONNECTION, HttpHeaders.CLOSE);
        }
        if (enter()) {
            RequestEnd.always(context, this::leave);
        }
        context.next();
    }

    /** Counts a request that begins. Returns false if the shutdown no longer waits for requests. */
    boolean enter() {
        return inFlight.register() >= 0;
    }

    void leave() {
        inFlight.arriveAndDeregister();
    }
}
