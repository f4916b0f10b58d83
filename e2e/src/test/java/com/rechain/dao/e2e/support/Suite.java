package com.rechain.dao.e2e.support;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.devstack.chain.Anvil;
import com.rechain.dao.devstack.chain.LocalChain;
import com.rechain.dao.devstack.fleet.Fleet;
import com.rechain.dao.devstack.fleet.FleetSettings;
import com.rechain.dao.devstack.fleet.ServiceInstance;
import com.rechain.dao.e2e.settings.ShippedPlatform;
import com.rechain.dao.services.ServiceName;
import com.rechain.dao.test.backing.SharedBacking;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The platform of this test run: a process for every service, and two for voting-service. Starts at
 * its first use, and stops with the JVM.
 */
public final class Suite {
    /** The API key for pushed metrics. */
    public static final String METRICS_KEY = "a-key-for-tests";

    /** The handle of the account that operates the platform, once it is registered. */
    public static final String OPERATOR = "first-operator";

    /** So low that only traces with a specially chosen id are recorded. */
    private static final String SAMPLE_RATIO = "0.0001";

    /** A system property for the main journeys, which need nothing that only operators set. */
    private static final String PLAIN = "dao.suite.plain";

    /** A system property that starts two instances of every service. */
    private static final String TWO_OF_EACH = "dao.suite.two-of-each";

    private static final class Running {
        private static final Suite SUITE = start();
    }

    private final BackingServices backing;
    private final ShippedPlatform platform;
    private final Collector collector;
    private final Optional<Anvil> anvil;

    private Suite(
            BackingServices backing,
            ShippedPlatform platform,
            Collector collector,
            Optional<Anvil> anvil) {
        this.backing = backing;
        this.platform = platform;
        this.collector = collector;
        this.anvil = anvil;
    }

    public static Suite get() {
        return Running.SUITE;
    }

    public BackingServices backing() {
        return backing;
    }

    public Fleet fleet() {
        return platform.fleet();
    }

    /** See {@link ShippedPlatform#anotherGateway}. */
    public ServiceInstance anotherGateway(String options) {
        return platform.anotherGateway(options);
    }

    /** The folder of uploaded files. */
    public Path files() {
        return fleet().instances().stream()
                .map(instance -> instance.variables().get("DAO_MEDIA_FOLDER"))
                .filter(Objects::nonNull)
                .findFirst()
                .map(Path::of)
                .orElseThrow();
    }

    /** The address of the page with all mails that the platform has sent. */
    public String mailUrl() {
        return platform.mailUrl();
    }

    /** Receives the traces and metrics of the services. */
    public Collector collector() {
        return collector;
    }

    /** The chain that the platform reads. The main journeys run without one. */
    public LocalChain chain() {
        return anvil.orElseThrow(() -> new IllegalStateException("This platform has no chain"))
                .chain();
    }

    private static Suite start() {
        BackingServices backing = SharedBacking.get();
        Path state = Path.of("target", "fleet-" + ProcessHandle.current().pid()).toAbsolutePath();
        Collector collector = new Collector();
        boolean plain = Boolean.getBoolean(PLAIN);
        Optional<Anvil> anvil = plain ? Optional.empty() : Optional.of(Anvil.start(state));
        ShippedPlatform platform =
                new ShippedPlatform(
                        backing,
                        state,
                        shipped ->
                                plain
                                        ? forManyPeople(shipped)
                                        : withDoubles(forManyPeople(shipped), collector)
                                                .withChain(anvil.orElseThrow()));
        Runtime.getRuntime().addShutdownHook(new Thread(platform::close));
        platform.start();
        return new Suite(backing, platform, collector, anvil);
    }

    private static FleetSettings forManyPeople(FleetSettings shipped) {
        FleetSettings scaled = shipped;
        for (ServiceName service : ServiceName.values()) {
            if (service == ServiceName.VOTING_SERVICE
                    || (Boolean.getBoolean(TWO_OF_EACH) && service.schema().isPresent())) {
                scaled = scaled.withInstances(service, 2);
            }
        }
        return scaled.withVariable(ServiceName.USER_SERVICE, "DAO_PASSWORDS_MEMORY_KIB", "256");
    }

    /** Adds what the tests of operators, faults, webhooks, traces, metrics and probes need. */
    private static FleetSettings withDoubles(FleetSettings settings, Collector collector) {
        FleetSettings changed =
                settings.withVariable(ServiceName.USER_SERVICE, "DAO_OPERATORS", OPERATOR);
        for (String scope : List.of("ACCOUNT", "ADDRESS")) {
            String limit = "DAO_GATEWAY_RATE_LIMITS_BALLOT_CHANGES_PER_" + scope;
            changed = changed.withVariable(ServiceName.GATEWAY, limit, "1000000");
        }
        for (String hosts : List.of("WEBHOOK_PLAIN_HOSTS", "WEBHOOK_PRIVATE_HOSTS")) {
            changed =
                    changed.withVariable(
                                    ServiceName.PROPOSAL_SERVICE,
                                    "DAO_PROPOSAL_" + hosts,
                                    "127.0.0.1")
                            .withVariable(
                                    ServiceName.NOTIFICATION_SERVICE, "DAO_" + hosts, "127.0.0.1");
        }
        for (ServiceName service : ServiceName.values()) {
            changed =
                    changed.withVariable(service, "DAO_SHUTDOWN_DELAY", "PT5S")
                            .withVariable(service, "DAO_OTEL_ENABLED", "true")
                            .withVariable(service, "DAO_OTEL_ENDPOINT", collector.url())
                            .withVariable(service, "DAO_OTEL_SAMPLE_RATIO", SAMPLE_RATIO)
                            .withVariable(service, "DAO_METRICS_OTLP_ENABLED", "true")
                            .withVariable(
                                    service,
                                    "DAO_METRICS_OTLP_URL",
                                    collector.url() + "/v1/metrics")
                            .withVariable(
                                    service, "DAO_METRICS_OTLP_HEADERS", "api-key=" + METRICS_KEY)
                            .withVariable(service, "DAO_METRICS_OTLP_EVERY", "PT20S");
        }
        return changed;
    }
}
