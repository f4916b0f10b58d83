package com.rechain.dao.gateway.proxy.upstream;

import com.rechain.dao.gateway.proxy.balance.BalanceTarget;
import com.rechain.dao.gateway.proxy.load.AdaptiveConcurrencyLimit;
import com.rechain.dao.gateway.proxy.load.AverageTime;
import com.rechain.dao.gateway.proxy.load.SlowStart;
import com.rechain.dao.gateway.proxy.upstream.address.InstanceAddress;
import com.rechain.dao.gateway.request.route.Priority;
import com.rechain.dao.gateway.request.route.Traffic;
import io.vertx.core.net.SocketAddress;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/**
 * One instance of a service: whether it is available, and how many more requests it can take. Every
 * successful {@link #tryAcquire} must be followed by one {@link #record}, one {@link #settle} and
 * one {@link #release}.
 */
public final class UpstreamInstance implements BalanceTarget {
    private static final long UNUSED_AFTER_NANOS = Duration.ofSeconds(30).toNanos();

    private final InstanceAddress address;
    private final SocketAddress socket;
    private final ResilienceConfig config;
    private final LongSupplier clock;
    private final CircuitBreaker breaker;
    private final Ejection ejection;
    private final SlowStart slowStart;
    private final boolean joinsExisting;
    private final AdaptiveConcurrencyLimit limit;
    private final AtomicInteger requests = new AtomicInteger();
    private final AtomicInteger uploads = new AtomicInteger();
    private final AtomicInteger streams = new AtomicInteger();
    private volatile Readiness readiness = Readiness.UNKNOWN;
    private volatile long usedAt;

    /**
     * @param usual how long short requests take on the service's instances
     * @param joinsExisting whether the instance joins existing ones, and so has probably just
     *     started
     */
    UpstreamInstance(
            InstanceAddress address,
            ResilienceConfig config,
            LongSupplier clock,
            AverageTime usual,
            boolean joinsExisting) {
        this.address = address;
        this.socket = SocketAddress.inetSocketAddress(address.port(), address.host());
        this.config = config;
        this.clock = clock;
        this.usedAt = clock.getAsLong();
        this.joinsExisting = joinsExisting;
        ResilienceConfig.BreakerConfig rules = config.breaker();
        this.breaker = new CircuitBreaker(rules.window(), rules.failureRatio(), rules.pause());
        ResilienceConfig.EjectionConfig ejectionConfig = config.ejection();
        this.ejection =
                new Ejection(
                        ejectionConfig.failures(),
                        ejectionConfig.shortest(),
                        ejectionConfig.longest());
        this.slowStart = new SlowStart(config.slowStart(), usual);
        ResilienceConfig.OverloadConfig load = config.overload();
        this.limit =
                new AdaptiveConcurrencyLimit(
                        load.least(),
                        config.maxRequests(),
                        load.inTime().toNanos(),
                        load.window().toNanos());
    }

    public InstanceAddress address() {
        return address;
    }

    public SocketAddress socket() {
        return socket;
    }

    public Readiness readiness() {
        return readiness;
    }

    /**
     * Sets the result of the last readiness check. An instance that has joined or recovered gets a
     * slow start, and its ejection is reset.
     */
    public void setReadiness(Readiness newReadiness) {
        Readiness before = readiness;
        readiness = newReadiness;
        boolean isNew = before != Readiness.UNKNOWN || joinsExisting;
        if (newReadiness == Readiness.READY && before != newReadiness && isNew) {
            ejection.reset();
            slowStart.begin(clock.getAsLong());
        }
    }

    /** Whether the instance is ready and has had no request for 30 seconds. */
    public boolean isUnused() {
        return readiness == Readiness.READY && clock.getAsLong() - usedAt > UNUSED_AFTER_NANOS;
    }

    boolean isAllowedByBreaker() {
        return breaker.allows(clock.getAsLong());
    }

    boolean isEjected() {
        return ejection.isEjected(clock.getAsLong());
    }

    /** Whether the instance can take another request of {@code priority}. */
    boolean hasCapacity(Traffic traffic, Priority priority) {
        return counter(traffic).get() < max(traffic, priority)
                && (traffic != Traffic.STREAM || hasCapacity(Traffic.PLAIN, priority));
    }

    /** Counts a request; returns false if the limit is reached or the circuit breaker is open. */
    boolean tryAcquire(Traffic traffic, Priority priority) {
        usedAt = clock.getAsLong();
        AtomicInteger inFlight = counter(traffic);
        if (inFlight.incrementAndGet() > max(traffic, priority) || !breaker.tryAcquire(usedAt)) {
            inFlight.decrementAndGet();
            return false;
        }
        if (traffic == Traffic.STREAM) {
            requests.incrementAndGet();
        }
        return true;
    }

    /**
     * Call once the instance has responded or failed. Until then, a stream also counts against the
     * request limit.
     */
    public void settle(Traffic traffic) {
        if (traffic == Traffic.STREAM) {
            requests.decrementAndGet();
        }
    }

    /** The current limit of concurrent requests, for all event loops together. */
    public int limit() {
        return limit.get();
    }

    /**
     * Records how long a request took, to see how loaded and how warm the instance is. Only votes
     * and reads count: other requests, such as hashing a password, take long at any load.
     */
    public void recordDuration(Priority priority, long nanos) {
        if (priority == Priority.VOTE || priority == Priority.LIST) {
            limit.recordResponse(nanos, requests.get(), clock.getAsLong());
            slowStart.recordResponse(nanos);
        }
    }

    /** Records that the instance reported an overload or did not respond in time. */
    public void recordOverload() {
        limit.recordOverload(requests.get(), clock.getAsLong());
    }

    /** Records the result of an attempt; returns whether it ejects the instance. */
    public boolean record(AttemptResult result) {
        long now = clock.getAsLong();
        breaker.record(result, now);
        boolean ejected = ejection.record(result, now);
        if (ejected) {
            slowStart.begin(ejection.endsAt());
        }
        return ejected;
    }

    /** Ends a request that {@link #tryAcquire} counted. */
    public void release(Traffic traffic) {
        counter(traffic).decrementAndGet();
    }

    private AtomicInteger counter(Traffic traffic) {
        return switch (traffic) {
            case PLAIN, BULK -> requests;
            case UPLOAD -> uploads;
            case STREAM -> streams;
        };
    }

    private int max(Traffic traffic, Priority priority) {
        return switch (traffic) {
            case PLAIN, BULK -> priority.shareOf(limit.get());
            case UPLOAD -> config.maxUploads();
            case STREAM -> config.maxStreams();
        };
    }

    @Override
    public int inFlight() {
        return requests.get();
    }

    /** The number of requests of this kind in flight; PLAIN and BULK are counted together. */
    public int inFlight(Traffic traffic) {
        return counter(traffic).get();
    }

    @Override
    public double share() {
        return slowStart.share(clock.getAsLong());
    }
}
