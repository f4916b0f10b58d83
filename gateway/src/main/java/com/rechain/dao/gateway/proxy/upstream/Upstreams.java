package com.rechain.dao.gateway.proxy.upstream;

import com.rechain.dao.gateway.proxy.balance.BalanceStrategy;
import com.rechain.dao.gateway.proxy.upstream.address.HostLookup;
import com.rechain.dao.gateway.proxy.upstream.address.InstanceAddress;
import com.rechain.dao.gateway.proxy.upstream.address.InstanceSpec;
import com.rechain.dao.gateway.proxy.upstream.address.ServicesConfig;
import com.rechain.dao.gateway.request.route.Service;
import com.rechain.dao.platform.telemetry.OutageLog;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;

/** The instances of all services, from the configuration and from DNS. */
public class Upstreams {
    private final Map<Service, Upstream> upstreams = new EnumMap<>(Service.class);
    private final Map<Service, List<InstanceSpec>> specs = new EnumMap<>(Service.class);
    private final Map<Service, OutageLog> lookupOutages = new EnumMap<>(Service.class);
    private final int managementPort;
    private final ResilienceConfig resilience;
    private final HostLookup lookup;
    private final LongSupplier clock;

    public Upstreams(ServicesConfig services, ResilienceConfig resilience) {
        this(services, resilience, HostLookup::system, System::nanoTime);
    }

    /** For tests, with another resolver and another clock in nanoseconds. */
    public Upstreams(
            ServicesConfig services,
            ResilienceConfig resilience,
            HostLookup lookup,
            LongSupplier clock) {
        this.managementPort = services.managementPort();
        this.resilience = resilience;
        this.lookup = lookup;
        this.clock = clock;
        ServicesConfig.BalanceConfig balance = services.balance();
        add(Service.USER, services.userService(), balance.userService());
        add(Service.PROPOSAL, services.proposalService(), balance.proposalService());
        add(Service.VOTING, services.votingService(), balance.votingService());
        add(Service.NOTIFICATION, services.notificationService(), balance.notificationService());
        add(Service.MEDIA, services.mediaService(), balance.mediaService());
    }

    /** The instances of {@code service}; always the same object. */
    public Upstream of(Service service) {
        return Objects.requireNonNull(upstreams.get(service));
    }

    /** Resolves all names again. Blocks. Instances that remain keep their state. */
    public void resolve() {
        specs.forEach(this::resolve);
    }

    /** Whether any instances are configured by a DNS name that must be resolved. */
    public boolean usesNames() {
        return specs.values().stream().flatMap(List::stream).anyMatch(InstanceSpec::byName);
    }

    private void add(Service service, List<String> entries, BalanceStrategy strategy) {
        ResilienceConfig.RetryConfig retry = resilience.retry();
        RetryBudget budget = new RetryBudget(retry.budget(), retry.reserve());
        upstreams.put(service, new Upstream(service, strategy.balancer(), budget));
        List<InstanceSpec> parsed = InstanceSpec.parseAll(entries);
        specs.put(service, parsed);
        lookupOutages.put(
                service,
                new OutageLog(
                        Upstreams.class, "resolve the instances of " + service.label(), clock));
        List<InstanceAddress> fixed = new ArrayList<>();
        for (InstanceSpec spec : parsed) {
            if (!spec.byName()) {
                fixed.add(spec.at(spec.host(), managementPort));
            }
        }
        update(of(service), fixed);
    }

    private void resolve(Service service, List<InstanceSpec> wanted) {
        OutageLog outage = Objects.requireNonNull(lookupOutages.get(service));
        List<InstanceAddress> addresses = new ArrayList<>();
        try {
            for (InstanceSpec spec : wanted) {
                if (spec.byName()) {
                    lookup.addresses(spec.host())
                            .forEach(ip -> addresses.add(spec.at(ip, managementPort)));
                } else {
                    addresses.add(spec.at(spec.host(), managementPort));
                }
            }
        } catch (UnknownHostException e) {
            outage.failed(e.getMessage() + ". Using the last known ones");
            return;
        }
        outage.succeeded();
        update(of(service), addresses);
    }

    private void update(Upstream upstream, List<InstanceAddress> addresses) {
        Map<InstanceAddress, UpstreamInstance> updated = new LinkedHashMap<>();
        for (UpstreamInstance known : upstream.instances()) {
            if (addresses.contains(known.address())) {
                updated.put(known.address(), known);
            }
        }
        boolean joins = !upstream.instances().isEmpty();
        for (InstanceAddress address : addresses) {
            updated.computeIfAbsent(
                    address,
                    a ->
                            new UpstreamInstance(
                                    a, resilience, clock, upstream.warmResponseTime(), joins));
        }
        upstream.setInstances(List.copyOf(updated.values()));
    }
}
