package com.rechain.dao.gateway.content.page.memory;

import com.rechain.dao.gateway.request.route.Service;
import com.rechain.dao.platform.lease.AnnouncementLease;
import com.rechain.dao.platform.lease.MembershipInvalidator;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Decides whether cached page data is current. Tracks the invalidations that the gateway has
 * received, and the leases that guarantee that it has missed none.
 */
public final class PageInvalidations {
    /** The services whose responses are cached. */
    static final List<Service> SERVICES = List.of(Service.USER, Service.PROPOSAL, Service.VOTING);

    /**
     * A service's instances may receive an invalidation later than the gateway, so they may return
     * old data for up to one lease length.
     */
    private static final long SETTLING_NANOS = AnnouncementLease.LENGTH.toNanos();

    private final Map<Service, AnnouncementLease> leases = new EnumMap<>(Service.class);
    private final LongSupplier nanos;
    private final InvalidationTimesByTag times;
    private final MembershipInvalidator members;

    /**
     * @param nanos a clock like {@link System#nanoTime}
     */
    public PageInvalidations(LongSupplier nanos) {
        this.nanos = nanos;
        times = new InvalidationTimesByTag(nanos);
        members = new MembershipInvalidator(nanos, times::recordChange);
        // One lease per service. Its instants come from the nanosecond clock, not wall time.
        for (Service service : SERVICES) {
            leases.put(
                    service,
                    new AnnouncementLease(
                            service.label(),
                            nanos,
                            () -> Instant.EPOCH.plusNanos(nanos.getAsLong())));
        }
    }

    public MembershipInvalidator members() {
        return members;
    }

    public void invalidate(String tag) {
        times.recordChange(tag);
    }

    public void invalidateAll() {
        times.recordChangeOfAll();
    }

    /**
     * Whether the leases for user-service and for memberships are both valid. If not, cached parts
     * must not be used.
     */
    public boolean hasValidLeases() {
        return lease(Service.USER).isSettled() && members.isCurrent();
    }

    /** How often a lost message has ended the lease for a service. */
    public long gaps() {
        return leases.values().stream().mapToLong(AnnouncementLease::gaps).sum();
    }

    /** Whether a response requested at the given time reflects all changes to its tags. */
    boolean isCurrent(Service service, long requestedAtNanos, List<String> tags) {
        long completeSinceMicros = lease(service).completeSince();
        return completeSinceMicros != Long.MAX_VALUE
                && completeSinceMicros * 1_000 - requestedAtNanos < 0
                && !times.changedSince(requestedAtNanos - SETTLING_NANOS, tags);
    }

    long now() {
        return nanos.getAsLong();
    }

    void eachLease(Consumer<AnnouncementLease> action) {
        leases.values().forEach(action);
    }

    AnnouncementLease lease(Service service) {
        return Objects.requireNonNull(leases.get(service));
    }
}
