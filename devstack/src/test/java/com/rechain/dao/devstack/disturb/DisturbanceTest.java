package com.rechain.dao.devstack.disturb;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.devstack.launch.Await;
import com.rechain.dao.devstack.process.FrozenProcesses;
import com.rechain.dao.devstack.process.Signal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(value = OS.LINUX, disabledReason = "reads /proc")
class DisturbanceTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir Path folder;

    private FrozenProcesses frozen;
    private Process root;
    private ProcessHandle worker;

    @BeforeEach
    void startABusyProcess() throws IOException {
        frozen = new FrozenProcesses(Optional.of(folder));
        root = new ProcessBuilder("sh", "-c", "sh -c 'while :; do :; done' & wait").start();
        assertThat(Await.until(LIMIT, () -> root.children().findAny().isPresent())).isTrue();
        worker = root.children().findAny().orElseThrow();
    }

    @AfterEach
    void end() {
        worker.destroyForcibly();
        root.destroyForcibly();
    }

    @Test
    void aBusyProcessIsPausedAndRunsAgainAtTheEnd() {
        try (Disturbance _ = Disturbance.start(root.toHandle(), frozen, 1)) {
            assertThat(Await.until(LIMIT, this::stopped)).isTrue();
            assertThat(Await.until(LIMIT, () -> !stopped())).isTrue();
            assertThat(Await.until(LIMIT, this::stopped)).isTrue();
        }

        assertThat(stopped()).isFalse();
    }

    @Test
    void aFrozenProcessStaysFrozen() {
        try (Disturbance _ = Disturbance.start(root.toHandle(), frozen, 1)) {
            assertThat(Await.until(LIMIT, this::stopped)).isTrue();

            frozen.add(worker);
            Signal.STOP.sendTo(worker);
        }

        assertThat(stopped()).isTrue();
    }

    /** The state in {@code /proc/<pid>/stat} follows the name in parentheses. */
    private boolean stopped() {
        try {
            String stat = Files.readString(Path.of("/proc", Long.toString(worker.pid()), "stat"));
            return stat.substring(stat.lastIndexOf(')')).startsWith(") T");
        } catch (IOException e) {
            throw new IllegalStateException("the worker has ended", e);
        }
    }
}
