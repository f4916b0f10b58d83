package com.rechain.dao.gateway.proxy.upstream;

import com.rechain.dao.gateway.proxy.balance.Balancer;
import com.rechain.dao.gateway.proxy.load.AverageTime;
import com.rechain.dao.gateway.request.route.Priority;
import com.rechain.dao.gateway.request.route.Service;
import com.rechain.dao.gateway.request.route.Traffic;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The instances of one service, and the choice among them. Ready instances are preferred; if none
 * is ready, all are used. That matters when the database is down: then no instance is ready, but
 * all still serve reads and report proper errors for writes. For the same reason an ejected
 * instance is used if there is no other. Only an open circuit breaker always prevents requests.
 */
public final class Upstream {
    private final Service service;
    private final Balancer balancer;
    private final RetryBudget retries;
    private final AverageTime usualTime = new AverageTime();
    private volatile List<UpstreamInstance> instances = List.of();

    Upstream(Service service, Balancer balancer, RetryBudget retries) {
        this.service = service;
        this.balancer = balancer;
        this.retries = retries;
    }

    public Service service() {
        return service;
    }

    public List<UpstreamInstance> instances() {
        return instances;
    }

    /** Picks round-robin for the gateway's own requests: among ready instances, else all. */
    public Optional<UpstreamInstance> roundRobin(int turn) {
        List<UpstreamInstance> ready =
                matchingOrAll(instances, i -> i.readiness() == Readiness.READY);
        return ready.isEmpty()
                ? Optional.empty()
                : Optional.of(ready.get(Math.floorMod(turn, ready.size())));
    }

    public RetryBudget retries() {
        return retries;
    }

    /** How long short requests take on warm instances. */
    AverageTime warmResponseTime() {
        return usualTime;
    }

    /** Replaces the instances. Requests in flight to removed ones are not interrupted. */
    void setInstances(List<UpstreamInstance> newInstances) {
        instances = List.copyOf(newInstances);
    }

    /** Chooses an instance for the next attempt, but none of {@code tried}. */
    public InstanceChoice choose(
            Collection<UpstreamInstance> tried, Traffic traffic, Priority priority) {
        List<UpstreamInstance> allowed =
                filter(instances, i -> i.isAllowedByBreaker() && !tried.contains(i));
        List<UpstreamInstance> candidates = matchingOrAll(allowed, i -> !i.isEjected());
        candidates = matchingOrAll(candidates, i -> i.readiness() == Readiness.READY);
        boolean anyLeft = !candidates.isEmpty();
        candidates = filter(candidates, i -> i.hasCapacity(traffic, priority));
        while (!candidates.isEmpty()) {
            UpstreamInstance chosen =
                    traffic.isPacedByCaller()
                            ? fewest(candidates, traffic)
                            : balancer.choose(candidates);
            if (chosen.tryAcquire(traffic, priority)) {
                return new InstanceChoice.Chosen(chosen);
            }
            UpstreamInstance full = chosen;
            candidates = filter(candidates, i -> i != full);
        }
        return anyLeft ? new InstanceChoice.Full() : new InstanceChoice.NoneLeft();
    }

    /** Whether the retry budget allows a retry, and an untried instance could take it. */
    public boolean canRetry(
            Collection<UpstreamInstance> tried, Traffic traffic, Priority priority) {
        return !retries.isSpent()
                && instances.stream()
                        .anyMatch(i ->
                                !tried.contains(i)
                                        && i.isAllowedByBreaker()
                                        && i.readiness() != Readiness.SILENT
                                        && i.hasCapacity(traffic, priority));
    }

    /** Streams and uploads last long, so they go to the instance with the fewest of them. */
    private static UpstreamInstance fewest(List<UpstreamInstance> from, Traffic traffic) {
        return Collections.min(from, Comparator.comparingInt(i -> i.inFlight(traffic)));
    }

    private static List<UpstreamInstance> matchingOrAll(
            List<UpstreamInstance> from, Predicate<UpstreamInstance> wanted) {
        List<UpstreamInstance> passed = filter(from, wanted);
        return passed.isEmpty() ? from : passed;
    }

    // Filters the list, without a copy in the usual case that all instances match.
    private static List<UpstreamInstance> filter(
            List<UpstreamInstance> from, Predicate<UpstreamInstance> wanted) {
        for (int i = 0; i < from.size(); i++) {
            if (!wanted.test(from.get(i))) {
                return filteredCopy(from, wanted);
            }
        }
        return from;
    }

    private static List<UpstreamInstance> filteredCopy(
            List<UpstreamInstance> from, Predicate<UpstreamInstance> wanted) {
        List<UpstreamInstance> passed = new ArrayList<>(from.size());
        for (UpstreamInstance instance : from) {
            if (wanted.test(instance)) {
                passed.add(instance);
            }
        }
        return passed;
    }
}
