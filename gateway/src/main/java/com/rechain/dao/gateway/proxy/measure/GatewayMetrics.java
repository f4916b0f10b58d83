package com.rechain.dao.gateway.proxy.measure;

import com.rechain.dao.gateway.proxy.upstream.AttemptResult;
import com.rechain.dao.gateway.proxy.upstream.Readiness;
import com.rechain.dao.gateway.proxy.upstream.Upstream;
import com.rechain.dao.gateway.proxy.upstream.UpstreamInstance;
import com.rechain.dao.gateway.proxy.upstream.Upstreams;
import com.rechain.dao.gateway.request.route.Priority;
import com.rechain.dao.gateway.request.route.PublicRoutes;
import com.rechain.dao.gateway.request.route.Service;
import com.rechain.dao.gateway.request.route.Traffic;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.vertx.core.http.HttpMethod;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Counts and times requests. Labels come from the route table, the services and status codes, never
 * from the request itself, so their number is limited.
 */
public final class GatewayMetrics {
    /** Which part of the platform is overloaded when a request is rejected. */
    public enum OverloadSource {
        /** The instances of the service. */
        SERVICE,
        /** The gateway itself. */
        GATEWAY
    }

    private final MeterRegistry registry;
    private final Map<ResponseKey, Timer> responses = new ConcurrentHashMap<>();
    private final Map<Service, Map<AttemptResult, Timer>> attempts = new EnumMap<>(Service.class);
    private final Map<ShedCounterKey, Counter> sheds = new HashMap<>();
    private final Map<Service, Counter> retries = new EnumMap<>(Service.class);
    private final Map<Service, Counter> ejections = new EnumMap<>(Service.class);

    public GatewayMetrics(MeterRegistry registry, Upstreams upstreams) {
        this.registry = registry;
        for (Service service : Service.values()) {
            retries.put(service, counter("dao.gateway.retries", service));
            ejections.put(service, counter("dao.gateway.ejections", service));
            attempts.put(service, attemptTimers(service));
            watch(upstreams.of(service));
            for (Priority priority : Priority.values()) {
                for (OverloadSource where : OverloadSource.values()) {
                    ShedCounterKey shedding = new ShedCounterKey(service, priority, where);
                    sheds.put(shedding, counter(shedding));
                }
            }
        }
    }

    /**
     * Records a response that was sent after {@code nanos}.
     *
     * @param uri the template of the route, or the path of a page; null if neither exists
     */
    public void recordResponse(@Nullable String uri, HttpMethod method, int status, long nanos) {
        String template = uri == null ? "NONE" : uri;
        responses
                .computeIfAbsent(
                        new ResponseKey(template, PublicRoutes.nameOf(method), status),
                        this::responseTimer)
                .record(nanos, TimeUnit.NANOSECONDS);
    }

    /** Deletes all recorded responses, because those of the warm-up must not count. */
    public void clearResponseTimers() {
        responses.values().forEach(registry::remove);
        responses.clear();
    }

    /** Adds gauges for open connections, for their requests and for users with a valid token. */
    public void watchCallers(IntSupplier connections, IntSupplier requests, IntSupplier users) {
        Gauge.builder("dao.gateway.open.requests", requests::getAsInt).register(registry);
        Gauge.builder("dao.gateway.connections", connections::getAsInt).register(registry);
        Gauge.builder("dao.gateway.users", users::getAsInt).register(registry);
    }

    public void recordAttempt(Service service, AttemptResult result, long nanos) {
        Map<AttemptResult, Timer> timers = attempts.get(service);
        Timer timer = timers == null ? null : timers.get(result);
        if (timer != null) {
            timer.record(nanos, TimeUnit.NANOSECONDS);
        }
    }

    public void recordRetry(Service service) {
        increment(retries.get(service));
    }

    public void recordShed(Service service, Priority priority, OverloadSource where) {
        increment(sheds.get(new ShedCounterKey(service, priority, where)));
    }

    public void recordEjection(Service service) {
        increment(ejections.get(service));
    }

    private static void increment(@Nullable Counter counter) {
        if (counter != null) {
            counter.increment();
        }
    }

    private Counter counter(String name, Service service) {
        return Counter.builder(name).tag("service", service.label()).register(registry);
    }

    private Counter counter(ShedCounterKey shedding) {
        return Counter.builder("dao.gateway.shed")
                .tag("service", shedding.service().label())
                .tag("priority", shedding.priority().name().toLowerCase(Locale.ROOT))
                .tag("where", shedding.where().name().toLowerCase(Locale.ROOT))
                .register(registry);
    }

    private Timer responseTimer(ResponseKey response) {
        return Timer.builder("http.server.requests")
                .tag("uri", response.uri())
                .tag("method", response.method())
                .tag("status", Integer.toString(response.status()))
                .tag("outcome", outcome(response.status()))
                .register(registry);
    }

    private Map<AttemptResult, Timer> attemptTimers(Service service) {
        Map<AttemptResult, Timer> timers = new EnumMap<>(AttemptResult.class);
        for (AttemptResult result : AttemptResult.values()) {
            Timer timer =
                    Timer.builder("dao.gateway.attempts")
                            .tag("service", service.label())
                            .tag("result", result.name().toLowerCase(Locale.ROOT))
                            .register(registry);
            timers.put(result, timer);
        }
        return timers;
    }

    private void watch(Upstream upstream) {
        sumGauge("dao.gateway.in.flight", upstream, UpstreamInstance::inFlight).register(registry);
        sumGauge("dao.gateway.streams", upstream, i -> i.inFlight(Traffic.STREAM))
                .register(registry);
        sumGauge("dao.gateway.uploads", upstream, i -> i.inFlight(Traffic.UPLOAD))
                .register(registry);
        sumGauge("dao.gateway.limit", upstream, UpstreamInstance::limit).register(registry);
        for (Readiness readiness : Readiness.values()) {
            sumGauge("dao.gateway.instances", upstream, i -> i.readiness() == readiness ? 1 : 0)
                    .tag("readiness", readiness.name().toLowerCase(Locale.ROOT))
                    .register(registry);
        }
    }

    /** A gauge that adds up {@code value} over all instances of a service. */
    private static Gauge.Builder<Upstream> sumGauge(
            String name, Upstream upstream, ToIntFunction<UpstreamInstance> value) {
        return Gauge.builder(name, upstream, u -> u.instances().stream().mapToInt(value).sum())
                .tag("service", upstream.service().label());
    }

    private static String outcome(int status) {
        return switch (status / 100) {
            case 1 -> "INFORMATIONAL";
            case 2 -> "SUCCESS";
            case 3 -> "REDIRECTION";
            case 4 -> "CLIENT_ERROR";
            default -> "SERVER_ERROR";
        };
    }

    private record ShedCounterKey(Service service, Priority priority, OverloadSource where) {}

    private record ResponseKey(String uri, String method, int status) {}
}
