package com.rechain.dao.perf.platform;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.devstack.binaries.Binaries;
import com.rechain.dao.devstack.embedded.BackingPorts;
import com.rechain.dao.devstack.embedded.EmbeddedBacking;
import com.rechain.dao.devstack.fleet.PortPlan;
import com.rechain.dao.devstack.port.Ports;
import com.rechain.dao.devstack.workspace.Workspace;
import com.rechain.dao.perf.cli.UsageException;
import com.rechain.dao.services.ServiceName;
import java.net.URI;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/** The platform that {@code ./dao up} has started in this repository; never stopped here. */
final class RunningPlatform implements LocalPlatform {
    private final URI gateway;
    private final Workspace workspace;
    private final EmbeddedBacking backing;

    RunningPlatform(Path root, URI gateway) {
        this.gateway = gateway;
        this.workspace = new Workspace(root);
        this.backing =
                new EmbeddedBacking(
                        workspace.state(), BackingPorts.FIXED, new Binaries(workspace.binaries()));
    }

    /**
     * Finds the platform that {@code ./dao up} has started in the repository at {@code root}, at
     * its usual address.
     *
     * @throws UsageException when it does not respond
     */
    static RunningPlatform in(Path root) {
        int gateway = PortPlan.FIXED.of(ServiceName.GATEWAY, 0).http();
        requireAnswer(BackingPorts.FIXED.primary(), "database");
        requireAnswer(gateway, "gateway");
        return new RunningPlatform(root, URI.create("http://127.0.0.1:" + gateway));
    }

    /**
     * Whether the platform at {@code gateway} was started by {@code ./dao up} in this repository.
     */
    static boolean isAt(Path root, URI gateway) {
        return gateway.getPort() == PortPlan.FIXED.of(ServiceName.GATEWAY, 0).http()
                && !new Workspace(root).children().isEmpty();
    }

    @Override
    public URI gateway() {
        return gateway;
    }

    @Override
    public Map<String, URI> management() {
        Map<String, URI> addresses = new LinkedHashMap<>();
        for (String name : workspace.children().keySet()) {
            PortPlan.fixedOf(name)
                    .ifPresent(ports ->
                            addresses.put(
                                    name, URI.create("http://127.0.0.1:" + ports.management())));
        }
        return addresses;
    }

    @Override
    public Map<String, Long> processes() {
        Map<String, Long> processes = new LinkedHashMap<>();
        workspace.children().forEach((name, process) -> processes.put(name, process.pid()));
        return processes;
    }

    @Override
    public void close() {
        // ./dao up started it: leave it running.
    }

    @Override
    public BackingServices backing() {
        return backing;
    }

    private static void requireAnswer(int port, String what) {
        if (!Ports.answers(port)) {
            throw new UsageException(
                    "No %s answers on port %d: start the platform with ./dao up."
                            .formatted(what, port));
        }
    }
}
