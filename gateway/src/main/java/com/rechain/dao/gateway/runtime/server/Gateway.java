package com.rechain.dao.gateway.runtime.server;

import com.github.benmanes.caffeine.cache.Ticker;
import com.rechain.dao.gateway.admission.auth.AccessTokenCheck;
import com.rechain.dao.gateway.admission.auth.KeyRefresh;
import com.rechain.dao.gateway.admission.auth.PublishedKeys;
import com.rechain.dao.gateway.admission.auth.UserServiceSessions;
import com.rechain.dao.gateway.admission.rate.RateLimitBuckets;
import com.rechain.dao.gateway.admission.rate.RateLimiter;
import com.rechain.dao.gateway.channel.ChannelListener;
import com.rechain.dao.gateway.channel.ChannelSubscriber;
import com.rechain.dao.gateway.content.cache.MicroCache;
import com.rechain.dao.gateway.content.cache.purge.PurgeListener;
import com.rechain.dao.gateway.content.page.PageAssembler;
import com.rechain.dao.gateway.content.page.memory.CacheLeaseSubscriber;
import com.rechain.dao.gateway.content.page.memory.PageInvalidations;
import com.rechain.dao.gateway.content.site.GatewayPages;
import com.rechain.dao.gateway.content.site.NewRelicAgent;
import com.rechain.dao.gateway.content.site.SafeWalletEmbedding;
import com.rechain.dao.gateway.content.site.WebApp;
import com.rechain.dao.gateway.proxy.forward.Forwarder;
import com.rechain.dao.gateway.proxy.health.HealthPage;
import com.rechain.dao.gateway.proxy.health.ReadinessChecks;
import com.rechain.dao.gateway.proxy.health.WarmUp;
import com.rechain.dao.gateway.proxy.measure.BrowserReportPage;
import com.rechain.dao.gateway.proxy.measure.GatewayMetrics;
import com.rechain.dao.gateway.proxy.upstream.Upstreams;
import com.rechain.dao.gateway.request.http.LocalPage;
import com.rechain.dao.gateway.request.http.RequestChecks;
import com.rechain.dao.gateway.request.http.RequestHeaders;
import com.rechain.dao.gateway.request.http.TrustedProxies;
import com.rechain.dao.gateway.request.route.PublicRoutes;
import com.rechain.dao.gateway.request.route.RouteTable;
import com.rechain.dao.platform.security.session.EndedSessions;
import com.rechain.dao.platform.telemetry.Tracing;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.Request;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Builds the whole gateway from its configuration. Needs only Vert.x, so that tests can start it.
 */
public final class Gateway {
    private final Vertx vertx;
    private final GatewayConfig config;
    private final Upstreams upstreams;
    private final RouteTable routes = PublicRoutes.table();
    private final GatewayPages pages;
    private final RequestChecks checks;
    private final RequestHeaders headers;
    private final PublishedKeys keys = new PublishedKeys();
    private final EndedSessions endedSessions;
    private final AccessTokenCheck tokens;
    private final RateLimitBuckets buckets;
    private final RateLimiter limiter;
    private final GatewayMetrics metrics;
    private final Tracing tracing;
    private final MicroCache cache;
    private final PageInvalidations changes = new PageInvalidations(System::nanoTime);
    private final PageAssembler appPages;
    private final @Nullable Redis redis;
    private final ShutdownDrain draining = new ShutdownDrain();
    private final WarmUp warmUp = new WarmUp();
    private final ConnectionLimit connections;
    private final Consumer<HttpServerOptions> tls;
    private volatile int port;
    private final List<String> deployments = new CopyOnWriteArrayList<>();

    /**
     * @param pages the pages outside the web app, by path; {@code /health} and the page for browser
     *     reports are added
     * @param app the web app
     * @param redis carries purges of the micro-cache and counts of requests; null if there is no
     *     Redis
     * @param tls configures the server for TLS if TLS is configured
     */
    public Gateway(
            Vertx vertx,
            GatewayConfig config,
            MeterRegistry registry,
            Tracing tracing,
            Map<String, LocalPage> pages,
            WebApp app,
            @Nullable Redis redis,
            Consumer<HttpServerOptions> tls) {
        this.vertx = vertx;
        this.config = config;
        this.upstreams = new Upstreams(config.services(), config.resilience());
        this.checks = new RequestChecks(config.limits());
        List<String> proxies = config.forwarded().trustedProxies().orElse(List.of());
        this.headers = new RequestHeaders(new TrustedProxies(proxies));
        this.endedSessions = new EndedSessions(new UserServiceSessions(upstreams, config.auth()));
        this.tokens =
                new AccessTokenCheck(
                        keys, endedSessions::contains, config.auth(), Clock.systemUTC());
        this.buckets =
                new RateLimitBuckets(config.rateLimits(), Ticker.systemTicker(), this::shareCount);
        this.limiter = new RateLimiter(buckets, config.rateLimits(), headers, registry);
        this.metrics = new GatewayMetrics(registry, upstreams);
        this.tracing = tracing;
        this.cache = new MicroCache(config.cache(), routes.routes(), registry);
        this.appPages = new PageAssembler(routes, changes, config.cache(), registry);
        endedSessions.observeMembers(changes.members()::applyPolled);
        this.redis = redis;
        this.connections = new ConnectionLimit(config.http().maxConnections());
        metrics.watchCallers(connections::openCount, draining::inFlight, tokens::activeUsers);
        Map<String, LocalPage> pagesOutsideApp = new HashMap<>(pages);
        pagesOutsideApp.put("/health", new HealthPage(upstreams));
        pagesOutsideApp.put(
                BrowserReportPage.PATH,
                new BrowserReportPage(headers, registry, routes, WebApp.pages()));
        WebApp site =
                config.safeApp().origin().map(SafeWalletEmbedding::new).map(app::with).orElse(app);
        this.pages =
                new GatewayPages(
                        pagesOutsideApp,
                        NewRelicAgent.of(config.newRelic()).map(site::with).orElse(site));
        this.tls = tls;
    }

    /** Starts the server on {@code eventLoops} event loops; completes once it listens. */
    public Future<Void> start(int eventLoops) {
        DeploymentOptions instances = new DeploymentOptions().setInstances(eventLoops);
        return vertx.deployVerticle(this::backgroundTasks, new DeploymentOptions())
                .onSuccess(deployments::add)
                .compose(_ -> vertx.deployVerticle(() -> new PublicServerVerticle(this), instances))
                .onSuccess(deployments::add)
                .mapEmpty();
    }

    /** Stops listening and closes all connections, also those with requests in flight. */
    public Future<Void> stop() {
        return Future.join(deployments.stream().map(vertx::undeploy).toList()).mapEmpty();
    }

    /** The port that the gateway listens on; 0 before the start. */
    public int port() {
        return port;
    }

    public MicroCache cache() {
        return cache;
    }

    /** The invalidations that outdate cached parts of pages. */
    public PageInvalidations changes() {
        return changes;
    }

    public ShutdownDrain draining() {
        return draining;
    }

    public WarmUp warmUp() {
        return warmUp;
    }

    /** Whether load balancers should send requests to this gateway. */
    public boolean isReady() {
        return port != 0 && warmUp.isOver() && !keys.awaited() && !draining.hasBegun();
    }

    public boolean hasKeys() {
        return keys.loaded();
    }

    public Upstreams upstreams() {
        return upstreams;
    }

    RouteTable routes() {
        return routes;
    }

    GatewayPages pages() {
        return pages;
    }

    PageAssembler pageAssembler() {
        return appPages;
    }

    RequestChecks checks() {
        return checks;
    }

    RequestHeaders headers() {
        return headers;
    }

    AccessTokenCheck tokens() {
        return tokens;
    }

    RateLimiter limiter() {
        return limiter;
    }

    public GatewayMetrics metrics() {
        return metrics;
    }

    Tracing tracing() {
        return tracing;
    }

    ConnectionLimit connections() {
        return connections;
    }

    GatewayConfig config() {
        return config;
    }

    Consumer<HttpServerOptions> tls() {
        return tls;
    }

    void setPort(int actualPort) {
        port = actualPort;
    }

    /** A forwarder for the current event loop. */
    Forwarder forwarder(Vertx eventLoop) {
        return new Forwarder(
                eventLoop,
                upstreams,
                checks,
                headers,
                config.deadlines(),
                config.resilience(),
                metrics,
                tracing);
    }

    /** Publishes a request count. A lost message only allows a few extra requests. */
    private void shareCount(String message) {
        publish(RateLimitBuckets.CHANNEL, message);
    }

    private void publish(String channel, String message) {
        if (redis != null) {
            redis.send(Request.cmd(Command.PUBLISH).arg(channel).arg(message));
        }
    }

    private BackgroundTasks backgroundTasks() {
        KeyRefresh refresh = new KeyRefresh(vertx, upstreams, keys, config.auth());
        ReadinessChecks readiness = new ReadinessChecks(vertx, upstreams, config.health());
        PurgeListener purges = new PurgeListener(vertx, config.cache().purgePause(), cache);
        List<ChannelSubscriber> subscribers = new ArrayList<>(List.of(purges, buckets));
        if (config.cache().enabled()) {
            subscribers.addAll(new CacheLeaseSubscriber(changes, this::publish).subscribers());
        }
        ChannelListener channels =
                redis == null ? null : new ChannelListener(vertx, redis, subscribers);
        return new BackgroundTasks(
                upstreams,
                refresh,
                endedSessions,
                readiness,
                channels,
                config.services().resolveEvery());
    }
}
