package com.rechain.dao.gateway.runtime.server;

import com.rechain.dao.gateway.admission.auth.KeyRefresh;
import com.rechain.dao.gateway.channel.ChannelListener;
import com.rechain.dao.gateway.proxy.health.ReadinessChecks;
import com.rechain.dao.gateway.proxy.upstream.Upstreams;
import com.rechain.dao.platform.security.session.EndedSessions;
import io.vertx.core.AbstractVerticle;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Runs the periodic tasks beside the requests: resolves instance names, checks readiness, fetches
 * token keys and ended sessions, and listens to the channels in Redis.
 */
final class BackgroundTasks extends AbstractVerticle {
    private static final Logger LOG = Logger.getLogger(BackgroundTasks.class);

    private final Upstreams upstreams;
    private final KeyRefresh keys;
    private final EndedSessions endedSessions;
    private final ReadinessChecks checks;
    private final @Nullable ChannelListener channels;
    private final Duration resolveEvery;

    BackgroundTasks(
            Upstreams upstreams,
            KeyRefresh keys,
            EndedSessions endedSessions,
            ReadinessChecks checks,
            @Nullable ChannelListener channels,
            Duration resolveEvery) {
        this.upstreams = upstreams;
        this.keys = keys;
        this.endedSessions = endedSessions;
        this.checks = checks;
        this.channels = channels;
        this.resolveEvery = resolveEvery;
    }

    @Override
    public void start(Promise<Void> started) {
        resolve()
                .onComplete(_ -> {
                    keys.start();
                    endedSessions.start();
                    checks.start();
                    if (channels != null) {
                        channels.start();
                    }
                    started.complete();
                });
        if (upstreams.usesNames()) {
            vertx.setPeriodic(resolveEvery.toMillis(), _ -> resolve());
        }
    }

    @Override
    public void stop() {
        keys.stop();
        endedSessions.close();
        checks.stop();
        if (channels != null) {
            channels.stop();
        }
    }

    private Future<Void> resolve() {
        if (!upstreams.usesNames()) {
            return Future.succeededFuture();
        }
        return vertx.<Void>executeBlocking(
                        () -> {
                            upstreams.resolve();
                            return null;
                        })
                .onFailure(e ->
                        LOG.warn(
                                "Failed to resolve instance names. Using the last known ones; will retry",
                                e));
    }
}
