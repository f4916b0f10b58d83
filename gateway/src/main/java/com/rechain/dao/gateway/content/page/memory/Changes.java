package com.rechain.dao.gateway.content.page.memory;

import com.rechain.dao.gateway.request.route.Service;
import com.rechain.dao.platform.lease.AnnouncementLease;
import com.rechain.dao.platform.lease.MemberWatch;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** What the gateway has heard of changes, and whether it is sure to have heard them all. */
public final class Changes {
    /** The services whose answers are kept. */
    static final List<Service> SERVICES = List.of(Service.USER, Service.PROPOSAL, Service.VOTING);

    /**
     * The instances of a service hear of a change at other moments than the gateway. Until their
     * leases have ended, they may give the old answer.
     */
    private static final long SETTLING = AnnouncementLease.LENGTH.toNanos();

    private final Map<Service, AnnouncementLease> leases = new EnumMap<>(Service.class);
    private final LongSupplier nanos;
    private final ChangeTimes times;
    private final MemberWatch members;

    /**
     * @param nanos a clock like {@link System#nanoTime}
     */
    public Changes(LongSupplier nanos) {
        this.nanos = nanos;
        times = new ChangeTimes(nanos);
        members = new MemberWatch(nanos, times::changed);
        // A lease watches the instances of one service. Its instants are those of our own clock.
        for (Service service : SERVICES) {
            leases.put(
                    service,
                    new AnnouncementLease(
                            service.label(),
                            nanos,
                            () -> Instant.EPOCH.plusNanos(nanos.getAsLong())));
        }
    }

    public MemberWatch members() {
        return members;
    }

    public void changed(String tag) {
        times.changed(tag);
    }

    public void allChanged() {
        times.allChanged();
    }

    /** Whether the gateway has both leases. Without them, nothing in its memory may be used. */
    public boolean areKnown() {
        return lease(Service.USER).isSettled() && members.isCurrent();
    }

    /** Whether an answer that was requested at {@code askedAt} has all changes of its tags. */
    boolean isCurrent(Service service, long askedAt, List<String> tags) {
        long completeSince = lease(service).completeSince();
        return completeSince != Long.MAX_VALUE
                && completeSince * 1_000 - askedAt < 0
                && !times.changedSince(askedAt - SETTLING, tags);
    }

    long now() {
        return nanos.getAsLong();
    }

    void eachLease(Consumer<AnnouncementLease> action) {
        leases.values().forEach(action);
    }

    private AnnouncementLease lease(Service service) {
        return Objects.requireNonNull(leases.get(service));
    }
}
