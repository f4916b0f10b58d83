package com.rechain.dao.devstack.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rechain.dao.devstack.launch.LaunchException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessGroupTest {
    @TempDir Path state;

    private ChildProcess steady;
    private ChildProcess broken;
    private ProcessGroup group;

    @BeforeEach
    void createProcesses() {
        steady = shell("steady", "sleep 600");
        broken = shell("broken", "echo 'no space left'; exit 3");
        group = new ProcessGroup(List.of(steady, broken));
    }

    @AfterEach
    void end() {
        steady.kill();
        broken.kill();
    }

    @Test
    void aStepReturnsItsResultWhileAllProcessesRun() {
        steady.start();

        assertThat(group.<String>runWhileAlive(() -> "done")).isEqualTo("done");
    }

    @Test
    void aStepThatWaitsInVainIsLeftWhenAProcessEnds() {
        CompletableFuture<String> never = new CompletableFuture<>();

        assertThatThrownBy(() ->
                        group.runWhileAlive(() -> {
                            steady.start();
                            broken.start();
                            return never.join();
                        }))
                .isInstanceOf(LaunchException.class)
                .hasMessageStartingWith("broken ended during the start. ")
                .hasMessageEndingWith("no space left");
        assertThat(group.awaitExit()).isSameAs(broken);
    }

    @Test
    void theFailureOfAStepIsThrownAsItIs() {
        LaunchException failure = new LaunchException("no");

        assertThatThrownBy(() ->
                        group.runWhileAlive(() -> {
                            throw failure;
                        }))
                .isSameAs(failure);
    }

    private ChildProcess shell(String name, String script) {
        return new ChildProcess(
                new ProcessSpec(name, List.of("sh", "-c", script), Map.of(), state, state));
    }
}
