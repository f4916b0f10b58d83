package com.rechain.dao.devstack.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the shell functions of {@code ./dao test} with a Maven that always ends with success. */
class TestGroupsTest {
    private static final String SCRIPT =
            """
            root=$1 failures=$2
            . ./shell/tests
            run_maven() {
                echo run >>"$root/runs"
                [ "$(wc -l <"$root/runs")" -gt "$failures" ] ||
                    echo 'at io.quarkus.test.junit.QuarkusTestExtension.throwBootFailureException'
            }
            run_test_group platform platform/service '**/*IT'
            """;

    @TempDir Path root;

    @ParameterizedTest(name = "{0} failed starts: {1} runs, exit code {2}")
    @CsvSource({"0, 1, 0", "1, 2, 0", "2, 2, 1"})
    void aGroupPassesOnlyInARunWhoseServicesHaveStarted(String failures, int runs, int exitCode)
            throws IOException, InterruptedException {
        Files.createDirectory(root.resolve("target"));

        Process shell =
                new ProcessBuilder("sh", "-c", SCRIPT, "sh", root.toString(), failures)
                        .redirectErrorStream(true)
                        .redirectOutput(root.resolve("output").toFile())
                        .start();

        assertThat(shell.waitFor()).isEqualTo(exitCode);
        assertThat(Files.readAllLines(root.resolve("runs"))).hasSize(runs);
    }
}
