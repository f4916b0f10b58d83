package com.rechain.dao.devstack.container;

import com.rechain.dao.devstack.backing.ProcessServer;
import com.rechain.dao.devstack.launch.Await;
import com.rechain.dao.devstack.port.Ports;
import com.rechain.dao.devstack.process.ProcessSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * A backing server in a container. Its child process is {@code docker run}, which writes the
 * server's log and ends when the container does.
 */
final class ContainerServer extends ProcessServer {
    private static final String STOP_SECONDS = "15";
    private static final Duration ENGINE_DELAY = Duration.ofSeconds(5);

    private final String container;
    private final String image;

    ContainerServer(ContainerSpec spec, Containers containers, BooleanSupplier answers) {
        super(process(spec, containers), spec.hostPort(), answers);
        this.container = containers.nameOf(spec.name());
        this.image = spec.image();
    }

    /** Pulls the image if it is missing, so the download is outside the start timeout. */
    private void pull() {
        if (!Docker.succeeds("image", "inspect", image)) {
            Docker.run("pull", "--quiet", image);
        }
    }

    @Override
    public void start() {
        if (!alive()) {
            pull();
            remove();
            // A Docker engine in a VM may hold the port briefly after the container ends.
            if (!Await.until(ENGINE_DELAY, () -> !Ports.taken(port()))) {
                Ports.requireFree(port(), name());
            }
            process().start();
        }
    }

    @Override
    public void stop() {
        Docker.succeeds("stop", "-t", STOP_SECONDS, container);
        // The Docker client exits by itself after writing the last lines of the log.
        Await.until(ENGINE_DELAY, () -> !alive());
        kill();
    }

    @Override
    public void kill() {
        remove();
        super.kill();
    }

    @Override
    public void pause() {
        Docker.run("pause", container);
    }

    @Override
    public void resume() {
        Docker.run("unpause", container);
    }

    private void remove() {
        Docker.succeeds("rm", "--force", "--volumes", container);
    }

    private static ProcessSpec process(ContainerSpec spec, Containers containers) {
        String name = containers.nameOf(spec.name());
        List<String> command =
                new ArrayList<>(
                        List.of(
                                "docker",
                                "run",
                                "--name=" + name,
                                // MySQL names its relay logs after the host.
                                "--hostname=" + spec.name(),
                                "--network=" + containers.network(),
                                "--network-alias=" + spec.name(),
                                "--publish=127.0.0.1:%s:%s"
                                        .formatted(spec.hostPort(), spec.containerPort()),
                                // Ctrl-C must not stop the servers before the services.
                                "--sig-proxy=false",
                                // New volumes belong to root; MySQL and Redis then switch user.
                                "--user=root"));
        spec.dataFolder().ifPresent(folder -> command.add("--volume=" + name + ":" + folder));
        // Passes only variable names, so that the process list shows no password.
        spec.environment().keySet().forEach(variable -> command.add("--env=" + variable));
        command.add(spec.image());
        command.addAll(spec.command());
        return new ProcessSpec(
                spec.name(),
                command,
                spec.environment(),
                Containers.folder(containers.state()),
                containers.state());
    }
}
