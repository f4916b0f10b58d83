package com.rechain.dao.devstack.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rechain.dao.devstack.backing.Redis;
import com.rechain.dao.devstack.launch.Await;
import com.rechain.dao.devstack.port.Ports;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** What {@code up}, {@code down} and {@code reset} do to containers, with the fastest image. */
@EnabledIfSystemProperty(
        named = "dao.backing",
        matches = "containers",
        disabledReason = "needs Docker")
class ContainersIT {
    @TempDir Path state;
    private Containers containers;
    private ContainerServer server;

    @BeforeEach
    void start() {
        int port = Ports.free(1)[0];
        ContainerSpec redis = ContainerSpec.redis(port);
        // Under the name of a server that has a volume.
        ContainerSpec spec =
                new ContainerSpec(
                        ContainerSpec.KAFKA,
                        redis.image(),
                        port,
                        redis.containerPort(),
                        Optional.of("/data"),
                        Map.of(),
                        List.of("redis-server", "--appendonly", "yes", "--appendfsync", "always"));
        containers = new Containers(state);
        server = new ContainerServer(spec, containers, () -> Redis.answers(port));
        containers.prepare(ContainerLifetime.TEMPORARY);
        server.start();
        server.awaitReady();
    }

    @AfterEach
    void end() {
        server.kill();
        containers.deleteData();
    }

    @Test
    void dataSurviveAStopAndTheLogIsKept() {
        redis("SET", "vote", "for");

        server.stop();
        assertThat(containers.remove()).isFalse();
        Docker.run("network", "create", containers.network());
        server.start();
        server.awaitReady();

        assertThat(redis("GET", "vote")).isEqualTo("for");
        assertThat(state.resolve("logs/kafka.log")).content().contains("SIGTERM");
    }

    @Test
    void aContainerWhoseClientWasKilledIsRemoved() {
        server.process().kill();
        assertThat(Redis.answers(server.port())).isTrue();

        assertThat(new Containers(state).remove()).isTrue();

        assertThat(Await.until(Duration.ofSeconds(30), () -> !Ports.taken(server.port()))).isTrue();
    }

    @Test
    void deletedVolumesAreNotSilentlyReplacedByEmptyOnes() {
        containers.markInitialized();

        containers.deleteData();

        assertThat(Docker.run("volume", "ls")).doesNotContain(containers.network());
        assertThatThrownBy(() -> containers.prepare(ContainerLifetime.PERSISTENT))
                .hasMessageStartingWith("Docker no longer has the volumes");
    }

    private String redis(String... command) {
        String line = "redis-cli " + String.join(" ", command);
        return Docker.run("exec", containers.nameOf(ContainerSpec.KAFKA), "sh", "-c", line);
    }
}
