package com.rechain.dao.devstack.fleet;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.devstack.backing.ProcessServer;
import com.rechain.dao.devstack.launch.Parallel;
import com.rechain.dao.devstack.launch.Progress;
import com.rechain.dao.devstack.port.InstancePorts;
import com.rechain.dao.devstack.process.ProcessSpec;
import com.rechain.dao.services.ServiceName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * All services of the platform, which use the given backing servers. Single instances can be
 * stopped, killed, frozen and started again.
 */
public final class Fleet implements AutoCloseable {
    /** Timeout for writing an AOT cache, tens of megabytes, after a training run. */
    private static final Duration CACHE_LIMIT = Duration.ofMinutes(5);

    private final Path state;
    private final List<ServiceInstance> instances;

    private Fleet(Path state, List<ServiceInstance> instances) {
        this.state = state;
        this.instances = List.copyOf(instances);
    }

    /** Prepares the fleet without starting it. */
    public static Fleet of(BackingServices backing, FleetSettings settings) {
        Map<ServiceName, List<InstancePorts>> ports = ports(settings);
        ServiceEnvironment environment = new ServiceEnvironment(backing, ports);
        List<ServiceInstance> instances = new ArrayList<>();
        ports.forEach((service, all) -> {
            for (InstancePorts own : all) {
                Map<String, String> variables = environment.variablesFor(service, own);
                variables.putAll(settings.variablesOf(service));
                String name = service.text() + "-" + (all.indexOf(own) + 1);
                instances.add(instance(service, own, spec(name, service, variables, settings)));
            }
        });
        return new Fleet(settings.state(), instances);
    }

    /** Starts all instances and waits until they are ready. */
    public void start(Progress progress) {
        start(instances, progress);
    }

    /** Starts the {@linkplain ServiceName#isEssential essential} services, and waits for them. */
    public void startEssential(Progress progress) {
        start(instances.stream().filter(one -> one.service().isEssential()).toList(), progress);
    }

    public void startWithoutWaiting(ServiceName service) {
        of(service).forEach(instance -> instance.server().start());
    }

    public void awaitReady() {
        instances.forEach(instance -> instance.server().awaitReady());
    }

    private static void start(List<ServiceInstance> instances, Progress progress) {
        List<Runnable> starts = new ArrayList<>();
        for (ServiceInstance instance : instances) {
            ProcessServer server = instance.server();
            starts.add(() -> progress.timed(server.name(), server::startAndAwait));
        }
        Parallel.start(starts);
    }

    /** Stops the gateway first, then the other services. */
    @Override
    public void close() {
        stop(of(ServiceName.GATEWAY));
        stop(instances);
    }

    /** Kills all instances, as a crash would. */
    public void kill() {
        instances.forEach(instance -> instance.server().kill());
    }

    /** Receives the AOT cache that a training run of a service wrote. */
    @FunctionalInterface
    public interface CacheKeeper {
        void keep(ServiceName service, Path cache);
    }

    /** Ends a training run, and passes the AOT caches to {@code keeper}. */
    public void stopAndKeepCaches(CacheKeeper keeper) {
        Parallel.forEach(instances, instance -> stopAndKeepCache(instance, keeper));
    }

    private void stopAndKeepCache(ServiceInstance instance, CacheKeeper keeper) {
        instance.server().process().stop(CACHE_LIMIT);
        Path cache = ServiceJvm.trainingOutput(state, instance.service());
        if (Files.notExists(cache)) {
            throw instance.server().process().failure("wrote no AOT cache");
        }
        keeper.keep(instance.service(), cache);
    }

    public List<ServiceInstance> instances() {
        return instances;
    }

    /** The instances of a service, ordered by number. */
    public List<ServiceInstance> of(ServiceName service) {
        return instances.stream().filter(instance -> instance.service() == service).toList();
    }

    /** The public URL of the platform. */
    public String url() {
        return of(ServiceName.GATEWAY).getFirst().url();
    }

    /**
     * Prepares another instance with the configuration of the service's first one. It is not part
     * of the fleet, and the gateway does not know it.
     *
     * @param settings the settings of the fleet, or others for different ports or another AOT mode
     */
    public ServiceInstance prepareExtraInstance(ServiceName service, FleetSettings settings) {
        ServiceInstance first = of(service).getFirst();
        InstancePorts ports = settings.ports().of(service, of(service).size());
        Map<String, String> variables = new HashMap<>(first.variables());
        variables.putAll(settings.variablesOf(service));
        variables.putAll(ServiceEnvironment.portVariables(ports));
        String name = service.text() + "-" + (of(service).size() + 1);
        return instance(service, ports, spec(name, service, variables, settings));
    }

    private static ProcessSpec spec(
            String name,
            ServiceName service,
            Map<String, String> variables,
            FleetSettings settings) {
        List<String> command =
                settings.imageTag()
                        .map(tag ->
                                new ServiceImage(service, tag)
                                        .trainingCommand(variables.keySet(), settings.state()))
                        .orElseGet(() -> new ServiceJvm(settings).command(service));
        return new ProcessSpec(
                name,
                command,
                variables,
                settings.state().resolve("services").resolve(name),
                settings.state());
    }

    private static void stop(List<ServiceInstance> instances) {
        Parallel.forEach(instances, instance -> instance.server().stop());
    }

    private static ServiceInstance instance(
            ServiceName service, InstancePorts ports, ProcessSpec spec) {
        HealthClient health = new HealthClient(ports.management());
        return new ServiceInstance(
                service,
                ports,
                new ProcessServer(spec, ports.http(), health::ready),
                spec.environment());
    }

    private static Map<ServiceName, List<InstancePorts>> ports(FleetSettings settings) {
        Map<ServiceName, List<InstancePorts>> ports = new EnumMap<>(ServiceName.class);
        for (ServiceName service : ServiceName.values()) {
            List<InstancePorts> own =
                    IntStream.range(0, settings.count(service))
                            .mapToObj(index -> settings.ports().of(service, index))
                            .toList();
            ports.put(service, own);
        }
        return ports;
    }
}
