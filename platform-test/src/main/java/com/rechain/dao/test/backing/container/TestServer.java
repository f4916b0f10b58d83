package com.rechain.dao.test.backing.container;

import com.rechain.dao.devstack.backing.BackingServer;
import com.rechain.dao.devstack.container.ContainerSpec;
import com.rechain.dao.devstack.container.Containers;
import com.rechain.dao.devstack.container.Docker;
import com.rechain.dao.devstack.launch.Await;
import com.rechain.dao.devstack.launch.LaunchException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.WaitAllStrategy;

/**
 * A backing server that Testcontainers starts. Kill, pause and the like find the container by name,
 * because other class loaders and later JVMs control it too.
 */
final class TestServer implements BackingServer {
    private static final Duration LIVENESS_INTERVAL = Duration.ofSeconds(5);

    private final ContainerSpec spec;
    private final String container;
    private final String network;
    private final BooleanSupplier answers;

    TestServer(ContainerSpec spec, Containers containers, BooleanSupplier answers) {
        this.spec = spec;
        this.container = containers.nameOf(spec.name());
        this.network = containers.network();
        this.answers = answers;
    }

    @Override
    public String name() {
        return spec.name();
    }

    @Override
    public int port() {
        return spec.hostPort();
    }

    @Override
    public boolean alive() {
        return !Docker.run("ps", "--quiet", "--filter=name=" + container).isEmpty();
    }

    @Override
    public void start() {
        if (!Docker.succeeds("container", "inspect", container)) {
            newContainer().start();
        } else if (!alive()) {
            Docker.run("start", container);
        }
    }

    @Override
    public void awaitReady(Duration limit) {
        Instant deadline = Instant.now().plus(limit);
        while (!Await.until(LIVENESS_INTERVAL, answers)) {
            if (!alive() || Instant.now().isAfter(deadline)) {
                throw new LaunchException(
                        "%s did not become ready. Its log ends with:%n%s"
                                .formatted(name(), Docker.run("logs", "--tail=30", container)));
            }
        }
    }

    @Override
    public void stop() {
        Docker.run("stop", "-t", "15", container);
    }

    @Override
    public void kill() {
        if (alive()) {
            Docker.run("kill", container);
            Docker.run("wait", container);
        }
    }

    @Override
    public void pause() {
        Docker.run("pause", container);
    }

    @Override
    public void resume() {
        // Ignores a failure: resuming a server that is not paused is allowed.
        Docker.succeeds("unpause", container);
    }

    private GenericContainer<?> newContainer() {
        GenericContainer<?> server = new GenericContainer<>(spec.image());
        // A fixed port, because a mapped one would change with each restart.
        server.setPortBindings(List.of("127.0.0.1:%d:%d".formatted(port(), spec.containerPort())));
        if (!spec.command().isEmpty()) {
            server.setCommand(TestTuning.command(spec).toArray(String[]::new));
        }
        return server.withEnv(TestTuning.environment(spec))
                .withNetworkMode(network)
                // The data stay in the container, in a folder that may belong to root.
                .withCreateContainerCmdModifier(create ->
                        create.withName(container)
                                .withHostName(name())
                                .withAliases(name())
                                .withUser("root"))
                // The Lifetime of the backing decides when the container is removed.
                .withReuse(true)
                // Does not wait here: awaitReady does, also after a restart.
                .waitingFor(new WaitAllStrategy());
    }
}
