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
    private volatile List<Instance> instances = List.of();

    Upstream(Service service, Balancer balancer, RetryBudget retries) {
        this.service = service;
        this.balancer = balancer;
        this.retries = retries;
    }

    public Service service() {
        return service;
    }

    public List<Instance> instances() {
        return instances;
    }

    /** Picks round-robin for the gateway's own requests: among ready instances, else all. */
    public Optional<Instance> roundRobin(int turn) {
        List<Instance> ready = matchingOrAll(instances, i -> i.readiness() == Readiness.READY);
        return ready.isEmpty()
                ? Optional.empty()
                : Optional.of(ready.get(Math.floorMod(turn, ready.size())));
    }

    public RetryBudget retries() {
        return retries;
    }

    /** How long short requests take on warm instances. */
    AverageTime usualTime() {
        return usualTime;
    }

    /** Replaces the instances. Requests in flight to removed ones are not interrupted. */
    void setInstances(List<Instance> newInstances) {
        instances = List.copyOf(newInstances);
    }

    /** Chooses an instance for the next attempt, but none of {@code tried}. */
    public InstanceChoice choose(Collection<Instance> tried, Traffic traffic, Priority priority) {
        List<Instance> allowed = only(instances, i -> i.isAllowed() && !tried.contains(i));
        List<Instance> candidates = matchingOrAll(allowed, i -> !i.isEjected());
        candidates = matchingOrAll(candidates, i -> i.readiness() == Readiness.READY);
        boolean anyLeft = !candidates.isEmpty();
        candidates = only(candidates, i -> i.hasCapacity(traffic, priority));
        while (!candidates.isEmpty()) {
            Instance chosen =
                    traffic.isPacedByCaller()
                            ? fewest(candidates, traffic)
                            : balancer.choose(candidates);
            if (chosen.tryAcquire(traffic, priority)) {
                return new InstanceChoice.Chosen(chosen);
            }
            Instance full = chosen;
            candidates = only(candidates, i -> i != full);
        }
        return anyLeft ? new InstanceChoice.Full() : new InstanceChoice.NoneLeft();
    }

    /** Whether the retry budget allows a retry, and an untried instance could take it. */
    public boolean canRetry(Collection<Instance> tried, Traffic traffic, Priority priority) {
        return !retries.isSpent()
                && instances.stream()
                        .anyMatch(i ->
                                !tried.contains(i)
                                        && i.isAllowed()
                                        && i.readiness() != Readiness.SILENT
                                        && i.hasCapacity(traffic, priority));
    }

    /** Streams and uploads last long, so they go to the instance with the fewest of them. */
    private static Instance fewest(List<Instance> from, Traffic traffic) {
        return Collections.min(from, Comparator.comparingInt(i -> i.inFlight(traffic)));
    }

    private static List<Instance> matchingOrAll(List<Instance> from, Predicate<Instance> wanted) {
        List<Instance> passed = only(from, wanted);
        return passed.isEmpty() ? from : passed;
    }

    // Filters the list, without a copy in the usual case that all instances match.
    private static List<Instance> only(List<Instance> from, Predicate<Instance> wanted) {
        for (int i = 0; i < from.size(); i++) {
            if (!wanted.test(from.get(i))) {
                return copyOnly(from, wanted);
            }
        }
        return from;
    }

    private static List<Instance> copyOnly(List<Instance> from, Predicate<Instance> wanted) {
        List<Instance> passed = new ArrayList<>(from.size());
        for (Instance instance : from) {
            if (wanted.test(instance)) {
                passed.add(instance);
            }
        }
        return passed;
    }
}
