package com.rechain.dao.devstack.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code .ci/run} with stand-ins for {@code ./dao} and for the programs of the machine. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "CI runs on Linux")
class CiRunTest {
    private static final String PRESENT =
            "mvn setsid ps curl shellcheck nginx postfix promtool amtool npm ssh-agent chromium firefox-esr docker k6 timeout";
    private static final List<String> ALWAYS =
            List.of("test --strict", "test --strict --integration", "test --strict --web-journeys");

    @TempDir Path folder;
    @TempDir Path bin;
    private Path root;

    @BeforeEach
    void aCloneAndAMachine() throws IOException {
        root = folder.resolve("clone");
        Files.copy(
                Path.of("../.ci/run"), Files.createDirectories(root.resolve(".ci")).resolve("run"));
        script(root.resolve("dao"), "echo \"$*\" >>calls");
        Path tests = Files.createDirectories(root.resolve("voting-service/src/test"));
        script(tests.resolve("install-log-peers"), "true");
        script(tests.resolve("install-belenios-tool"), "true");
        for (String program : PRESENT.split(" ", -1)) {
            script(bin.resolve(program), "true");
        }
        for (String installer : List.of("apt-get", "micromamba", "go")) {
            script(bin.resolve(installer), "false");
        }
        script(bin.resolve("dirname"), "echo \"${1%/*}\"");
        script(bin.resolve("convert"), "echo 'Version: ImageMagick 7'");
        script(
                bin.resolve("ldconfig"),
                "echo libcrypt.so.1 libsystemd.so.0 libstdc++.so.6 libvips.so.42");
    }

    @ParameterizedTest
    @CsvSource({
        "120, --pages --sample",
        "121, --containers --sample",
        "122, --pages --sample",
        "123, --vitess --sample",
        "125, --compose --jib --sample",
        "127, --lab --sample",
        "131, --slow"
    })
    void theNumberOfCommitsChoosesTheHeavyStep(int commits, String heavy) throws Exception {
        assertThat(run(commits)).isZero();

        List<String> calls = Files.readAllLines(root.resolve("calls"));
        assertThat(calls.subList(0, ALWAYS.size())).isEqualTo(ALWAYS);
        assertThat(
                        String.join("; ", calls.subList(ALWAYS.size(), calls.size()))
                                .replace("test --strict ", ""))
                .isEqualTo(heavy);
    }

    /** {@code timeout} starts Vitess. */
    @ParameterizedTest
    @CsvSource({
        "121, docker",
        "123, timeout",
        "125, docker",
        "127, k6",
        "100, chromium",
        "100, firefox-esr"
    })
    void aStepThatIsDueAndLacksAProgramFailsTheRun(int commits, String program) throws Exception {
        Files.delete(bin.resolve(program));

        assertThat(run(commits)).isNotZero();
        assertThat(folder.resolve("output")).content().endsWith("==> failed\n");
    }

    @Test
    void threeTurnsOfThePagesRunAllTheirFiles() throws IOException {
        String turns =
                """
                . ./shell/web
                git() { echo "$count"; }
                announce() { :; }
                run_browser_tests() { echo "$5"; }
                sample=true
                for count in 120 122 124; do step_pages; done
                """;
        Process shell = new ProcessBuilder("sh", "-c", turns).start();

        assertThat(shell.inputReader().lines())
                .containsExactly("--shard=1/3", "--shard=2/3", "--shard=3/3");
    }

    @Test
    void aFailedTestFailsTheRun() throws Exception {
        script(root.resolve("dao"), "[ \"$3\" != --pages ]");

        assertThat(run(100)).isEqualTo(1);
    }

    private int run(int commits) throws IOException, InterruptedException {
        script(bin.resolve("git"), "echo " + commits);
        ProcessBuilder builder = new ProcessBuilder("bash", root.resolve(".ci/run").toString());
        builder.environment().clear();
        builder.environment().put("PATH", bin.toString());
        builder.environment().put("HOME", folder.toString());
        return builder.redirectErrorStream(true)
                .redirectOutput(folder.resolve("output").toFile())
                .start()
                .waitFor();
    }

    private static void script(Path file, String body) throws IOException {
        Files.writeString(file, "#!/bin/sh\n" + body + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }
}
