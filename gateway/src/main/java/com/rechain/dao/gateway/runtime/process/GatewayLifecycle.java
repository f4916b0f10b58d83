package com.rechain.dao.gateway.runtime.process;

import com.rechain.dao.gateway.admission.auth.AuthConfig;
import com.rechain.dao.gateway.admission.rate.RateLimitsConfig;
import com.rechain.dao.gateway.content.cache.CacheConfig;
import com.rechain.dao.gateway.content.openapi.DocumentPages;
import com.rechain.dao.gateway.content.site.NewRelicConfig;
import com.rechain.dao.gateway.content.site.SafeAppConfig;
import com.rechain.dao.gateway.content.site.WebApp;
import com.rechain.dao.gateway.proxy.forward.connection.DeadlineConfig;
import com.rechain.dao.gateway.proxy.health.HealthConfig;
import com.rechain.dao.gateway.proxy.upstream.ResilienceConfig;
import com.rechain.dao.gateway.proxy.upstream.address.ServicesConfig;
import com.rechain.dao.gateway.request.http.ForwardedConfig;
import com.rechain.dao.gateway.request.http.LimitsConfig;
import com.rechain.dao.gateway.runtime.server.Gateway;
import com.rechain.dao.gateway.runtime.server.GatewayConfig;
import com.rechain.dao.gateway.runtime.server.HttpConfig;
import com.rechain.dao.platform.brand.BrandConfig;
import com.rechain.dao.platform.telemetry.Tracing;
import com.rechain.dao.platform.warmup.WarmUpConfig;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.runtime.ShutdownDelayInitiatedEvent;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.tls.TlsConfigurationRegistry;
import io.vertx.core.Vertx;
import io.vertx.redis.client.Redis;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.eclipse.microprofile.config.ConfigProvider;
import org.jboss.logging.Logger;

/** Starts the gateway with the process, and drains and stops it on shutdown. */
@ApplicationScoped
public class GatewayLifecycle {
    private static final Logger LOG = Logger.getLogger(GatewayLifecycle.class);
    private static final long CHECK_EVERY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    @Produces
    @Singleton
    GatewayConfig config(
            HttpConfig http,
            LimitsConfig limits,
            RateLimitsConfig rateLimits,
            ForwardedConfig forwarded,
            AuthConfig auth,
            ServicesConfig services,
            ResilienceConfig resilience,
            DeadlineConfig deadlines,
            CacheConfig cache,
            HealthConfig health,
            NewRelicConfig newRelic,
            SafeAppConfig safeApp) {
        return new GatewayConfig(
                http,
                limits,
                rateLimits,
                forwarded,
                auth,
                services,
                resilience,
                deadlines,
                cache,
                health,
                newRelic,
                safeApp);
    }

    @Produces
    @Singleton
    Gateway gateway(
            Vertx vertx,
            GatewayConfig config,
            BrandConfig brand,
            MeterRegistry registry,
            Tracing tracing,
            Instance<Redis> redis,
            TlsConfigurationRegistry tls) {
        return new Gateway(
                vertx,
                config,
                registry,
                tracing,
                DocumentPages.all(),
                WebApp.load(brand),
                config.cache().redis().isPresent() ? redis.get() : null,
                new TlsSetup(config.http(), tls, ConfigProvider.getConfig()));
    }

    void start(
            @Observes StartupEvent event,
            Gateway gateway,
            GatewayConfig config,
            WarmUpConfig warmUp) {
        int loops = Runtime.getRuntime().availableProcessors();
        gateway.start(loops).toCompletionStage().toCompletableFuture().join();
        // No warm-up with TLS: no certificate is valid for 127.0.0.1.
        Duration warmUpTime =
                config.http().tlsConfigurationName().isEmpty() ? warmUp.time() : Duration.ZERO;
        URI self = URI.create("http://127.0.0.1:" + gateway.port());
        gateway.warmUp().start(self, warmUpTime, gateway.metrics()::clearResponseTimers);
        LOG.infof("Gateway is listening on %s:%d", config.http().host(), gateway.port());
    }

    void leaveRotation(@Observes ShutdownDelayInitiatedEvent event, Gateway gateway) {
        gateway.draining().begin();
    }

    void stop(@Observes ShutdownEvent event, Gateway gateway, GatewayConfig config) {
        gateway.draining().begin();
        long deadline = System.nanoTime() + config.http().drainTimeout().toNanos();
        while (gateway.draining().inFlight() > 0 && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(CHECK_EVERY_NANOS);
        }
        gateway.stop().toCompletionStage().toCompletableFuture().join();
    }
}
