package com.rechain.dao.perf.platform;

import com.rechain.dao.devstack.backing.BackingServer;
import com.rechain.dao.devstack.backing.ProcessServer;
import com.rechain.dao.devstack.binaries.Binaries;
import com.rechain.dao.devstack.embedded.BackingPorts;
import com.rechain.dao.devstack.embedded.EmbeddedBacking;
import com.rechain.dao.devstack.fleet.Fleet;
import com.rechain.dao.devstack.fleet.FleetSettings;
import com.rechain.dao.devstack.fleet.PortPlan;
import com.rechain.dao.devstack.fleet.ServiceInstance;
import com.rechain.dao.devstack.launch.Progress;
import com.rechain.dao.devstack.port.InstancePorts;
import com.rechain.dao.devstack.workspace.Workspace;
import com.rechain.dao.perf.measure.PrometheusMetrics;
import com.rechain.dao.services.ServiceName;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A platform for one command: empty databases, free ports, and one instance of each service unless
 * the settings say otherwise. It is stopped and deleted when it is closed or the command ends. Its
 * services can be restarted with other settings, on the same data and ports.
 */
public final class TemporaryPlatform implements LocalPlatform {
    /** Access tokens outlive any command, so that no user has to sign in twice. */
    private static final String TOKEN_LIFETIME = "PT6H";

    private static final Duration START_LIMIT = Duration.ofMinutes(2);
    private static final String LOGS = "logs";
    private static final Progress SILENT = (_, _) -> {};
    private static final AtomicInteger STARTED = new AtomicInteger();

    private final TemporaryFolder state;
    private final EmbeddedBacking backing;
    private final FleetSettings settings;
    private final Thread shutdownHook;
    private Fleet fleet;

    /** Derives the settings from the defaults. Called before the backing servers start. */
    @FunctionalInterface
    public interface Settings {
        FleetSettings of(FleetSettings usual, EmbeddedBacking backing);
    }

    private TemporaryPlatform(Path root, TemporaryFolder state, Settings settings) {
        this.state = state;
        shutdownHook = new Thread(() -> stop(state::close));
        backing =
                new EmbeddedBacking(
                        state.path(),
                        BackingPorts.free(),
                        new Binaries(new Workspace(root).binaries()));
        FleetSettings usual =
                FleetSettings.of(root, state.path(), stablePorts())
                        .withoutRateLimits()
                        .withVariable(
                                ServiceName.USER_SERVICE, "DAO_TOKENS_LIFETIME", TOKEN_LIFETIME);
        this.settings = settings.of(usual, backing);
        fleet = Fleet.of(backing, this.settings);
    }

    /**
     * Starts a platform with the services that are built in the repository at {@code root}.
     *
     * @param name prefix of the folder that holds its data
     * @param settings changes to the default settings
     */
    public static TemporaryPlatform start(
            Path root, String name, UnaryOperator<FleetSettings> settings, Progress progress) {
        return launch(root, name, (usual, _) -> settings.apply(usual), progress);
    }

    /** Starts a platform whose settings depend on the addresses of the backing servers. */
    public static TemporaryPlatform start(Path root, String name, Settings settings) {
        return launch(root, name, settings, SILENT);
    }

    private static TemporaryPlatform launch(
            Path root, String name, Settings settings, Progress progress) {
        String unique =
                "%s-%d-%d"
                        .formatted(name, ProcessHandle.current().pid(), STARTED.incrementAndGet());
        TemporaryFolder state = new TemporaryFolder(new Workspace(root).state().resolve(unique));
        TemporaryPlatform platform = new TemporaryPlatform(root, state, settings);
        Runtime.getRuntime().addShutdownHook(platform.shutdownHook);
        try {
            platform.backing.start(progress);
            platform.fleet.start(progress);
        } catch (RuntimeException e) {
            // The exception names a log file, so keep the logs.
            platform.close(() -> state.deleteAllExcept(LOGS));
            throw e;
        }
        return platform;
    }

    /** Starts a platform without progress messages. */
    public static TemporaryPlatform start(
            Path root, String name, UnaryOperator<FleetSettings> settings) {
        return start(root, name, settings, SILENT);
    }

    /** Restarts the services with {@code change} applied to their original settings. */
    public synchronized void restart(UnaryOperator<FleetSettings> change) {
        fleet.close();
        fleet = Fleet.of(backing, change.apply(settings));
        fleet.start(SILENT);
    }

    @Override
    public EmbeddedBacking backing() {
        return backing;
    }

    public List<ServiceInstance> instances() {
        return fleet.instances();
    }

    public ServiceInstance instance(ServiceName service) {
        return fleet.of(service).getFirst();
    }

    /** The URL of the first instance of a service. */
    public URI service(ServiceName service) {
        return URI.create(instance(service).url());
    }

    /** The current metrics of the first instance of a service. */
    public PrometheusMetrics metrics(ServiceName service) throws IOException, InterruptedException {
        return PrometheusMetrics.of(URI.create(instance(service).managementUrl()));
    }

    /**
     * Starts one more instance of a service, like an autoscaler; the gateway does not use it.
     * Returns when it is ready. The caller stops it.
     *
     * @param change applied to the platform's settings for this instance only
     */
    public ServiceInstance startAnother(ServiceName service, UnaryOperator<FleetSettings> change) {
        ServiceInstance another = fleet.prepareExtraInstance(service, change.apply(settings));
        another.server().start();
        another.server().awaitReady(START_LIMIT);
        return another;
    }

    public List<Long> pids(ServiceName service) {
        return fleet.of(service).stream()
                .map(instance -> instance.server().process().pid())
                .toList();
    }

    /** The ports of an instance, even before it is started. */
    public InstancePorts ports(ServiceName service, int index) {
        return settings.ports().of(service, index);
    }

    /** A folder that is deleted with the platform. */
    public Path folder(String name) {
        return state.path().resolve(name);
    }

    @Override
    public URI gateway() {
        return URI.create(fleet.url());
    }

    @Override
    public Map<String, URI> management() {
        Map<String, URI> addresses = new LinkedHashMap<>();
        for (ServiceInstance instance : fleet.instances()) {
            addresses.put(instance.server().name(), URI.create(instance.managementUrl()));
        }
        return addresses;
    }

    @Override
    public Map<String, Long> processes() {
        Stream<BackingServer> servers =
                Stream.of(
                        backing.primary().server(),
                        backing.replica().server(),
                        backing.redis(),
                        backing.kafka());
        Map<String, Long> processes = new LinkedHashMap<>();
        Stream.concat(fleet.instances().stream().map(ServiceInstance::server), servers)
                .filter(ProcessServer.class::isInstance)
                .map(ProcessServer.class::cast)
                .filter(ProcessServer::alive)
                .forEach(server -> processes.put(server.name(), server.process().pid()));
        return processes;
    }

    @Override
    public void close() {
        close(state::close);
    }

    private void close(Runnable cleanup) {
        stop(cleanup);
        try {
            Runtime.getRuntime().removeShutdownHook(shutdownHook);
        } catch (IllegalStateException _) {
            // The JVM is shutting down, and everything has been stopped.
        }
    }

    private synchronized void stop(Runnable cleanup) {
        fleet.close();
        backing.close();
        cleanup.run();
    }

    /** Keeps ports the same across restarts, because proxies need to know them in advance. */
    private static PortPlan stablePorts() {
        Map<String, InstancePorts> known = new ConcurrentHashMap<>();
        PortPlan free = PortPlan.free();
        return (service, index) ->
                known.computeIfAbsent(service.text() + index, _ -> free.of(service, index));
    }
}
