package com.rechain.dao.perf.fault;

import com.rechain.dao.devstack.fleet.FleetSettings;
import com.rechain.dao.devstack.port.InstancePorts;
import com.rechain.dao.devstack.port.TcpProxy;
import com.rechain.dao.perf.cli.UsageException;
import com.rechain.dao.perf.fault.agent.AgentJar;
import com.rechain.dao.perf.fault.agent.CodeFault;
import com.rechain.dao.perf.platform.TemporaryPlatform;
import com.rechain.dao.services.ServiceName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Faults that need a restart of the services. They last until the next restart.
 *
 * @param restart restarts the services with changed settings, and warms them up
 */
public record RestartFaults(
        TemporaryPlatform platform, Consumer<UnaryOperator<FleetSettings>> restart) {
    /** Restarts the services, with these faulty settings for one of them. */
    public AutoCloseable restartWith(ServiceName service, Map<String, String> variables) {
        restart.accept(usual -> {
            FleetSettings settings = usual;
            for (Map.Entry<String, String> one : variables.entrySet()) {
                settings = settings.withVariable(service, one.getKey(), one.getValue());
            }
            return settings;
        });
        return () -> {};
    }

    /** Restarts a service with {@code instances} instances, the last one with a code fault. */
    public AutoCloseable injectIntoCode(CodeFault fault, ServiceName service, int instances)
            throws IOException {
        Path jar = platform.folder("fault-agent.jar");
        Path marker = platform.folder("injected-" + fault);
        AgentJar.write(jar);
        Files.deleteIfExists(marker);
        int port = platform.ports(service, instances - 1).http();
        String agent = "-javaagent:%s=%s,%s,%s".formatted(jar, fault, marker, port);
        restart.accept(
                usual -> usual.withInstances(service, instances).withJvmOption(service, agent));
        // The warm-up has loaded the class, so the agent must have written the marker.
        if (Files.notExists(marker)) {
            throw new UsageException(
                    "%s was not injected: %s has not loaded %s."
                            .formatted(fault, service.text(), fault.type().replace('/', '.')));
        }
        return () -> {};
    }

    /** Delays the traffic between the gateway and the services, in each direction. */
    public AutoCloseable slowNetwork(Duration delay) throws IOException {
        List<TcpProxy> proxies = new ArrayList<>();
        Map<String, String> upstreams = new HashMap<>();
        for (ServiceName service : EnumSet.complementOf(EnumSet.of(ServiceName.GATEWAY))) {
            InstancePorts ports = platform.ports(service, 0);
            proxies.add(TcpProxy.to(ports.http(), delay));
            upstreams.put(
                    "DAO_GATEWAY_" + service.name(),
                    "http://127.0.0.1:%d;health=http://127.0.0.1:%d/q/health/ready"
                            .formatted(proxies.getLast().port(), ports.management()));
        }
        restartWith(ServiceName.GATEWAY, upstreams);
        return () -> {
            for (TcpProxy proxy : proxies) {
                proxy.close();
            }
        };
    }
}
