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
            "mvn setsid ps curl shellcheck nginx haproxy python3 node postfix promtool amtool npm ssh-agent chromium firefox-esr docker k6 timeout";
    private static final String NO_TIME = "-1";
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
        Files.copy(Path.of("../.ci/heavy-steps"), root.resolve(".ci/heavy-steps"));
        script(
                root.resolve("dao"),
                "echo \"$*\" >>calls; [ \"$2\" != --fault ] || { echo was acknowledged but is not stored; false; }");
        script(
                Files.createDirectories(root.resolve("e2e/src/test")).resolve("install-strangers"),
                "true");
        Files.createSymbolicLink(bin.resolve("grep"), TestCommandTest.onThePath("grep"));
        Path tests = Files.createDirectories(root.resolve("voting-service/src/test"));
        script(tests.resolve("install-log-peers"), "true");
        script(tests.resolve("install-belenios-tool"), "true");
        for (String program : PRESENT.split(" ", -1)) {
            script(bin.resolve(program), "true");
        }
        for (String installer : List.of("apt-get", "micromamba", "go")) {
            script(bin.resolve(installer), "false");
        }
        script(bin.resolve("node"), "echo v24.0.0");
        script(bin.resolve("dirname"), "echo \"${1%/*}\"");
        script(bin.resolve("convert"), "echo 'Version: ImageMagick 7'");
        script(
                bin.resolve("ldconfig"),
                "echo libcrypt.so.1 libsystemd.so.0 libstdc++.so.6 libvips.so.42");
    }

    @ParameterizedTest
    @CsvSource({
        "user-service/src/main/resources/db/V9.sql, --containers --sample",
        "voting-service/src/main/java/BoxRows.java, --containers --sample",
        "web/src/main.tsx, --pages --sample",
        "gateway/Dockerfile, --compose --jib --sample",
        "perf/k6/vote.js, --tools; docs check; --lab --sample",
        "helm/rechain-dao/values.yaml web/src/main.tsx, --tools; docs check; --pages --sample",
        "contracts/openapi/gateway.yaml tally/proofs/src/main/java/log/Tree.java, --strangers; --slow"
    })
    void theChangedFilesChooseTheHeavyStep(String changed, String heavy) throws Exception {
        assertThat(run(104, changed, NO_TIME)).isZero();

        assertThat(heavySteps()).isEqualTo(heavy);
    }

    @ParameterizedTest
    @CsvSource({
        "102, --containers --sample",
        "103, --pages --sample",
        "104, --vitess --sample",
        "109, --slow"
    })
    void theNumberOfCommitsChoosesItIfNoChangeDoes(int commits, String heavy) throws Exception {
        assertThat(run(commits, "README.md", NO_TIME)).isZero();

        assertThat(heavySteps()).isEqualTo(heavy);
    }

    @Test
    void timeThatIsLeftGoesToTheStepsThatWereAskedForAndThenToTheOthers() throws Exception {
        assertThat(run(109, "docker/run web/index.html", "70")).isZero();

        assertThat(heavySteps())
                .startsWith("--pages --sample; --compose --jib --sample; --slow; --tools")
                .contains("--vitess", "--releases", "chaos");
    }

    @Test
    void aStepThatWasAskedForAndDoesNotFitIsNamed() throws Exception {
        assertThat(run(100, "docker/run web/index.html", NO_TIME)).isZero();

        assertThat(folder.resolve("output"))
                .content()
                .contains("NOT RUN, for lack of time: .ci/run compose");
    }

    /** {@code timeout} starts Vitess. */
    @ParameterizedTest
    @CsvSource({
        "102, docker",
        "104, timeout",
        "105, docker",
        "107, k6",
        "103, chromium",
        "103, firefox-esr"
    })
    void aStepThatIsDueAndLacksAProgramFailsTheRun(int commits, String program) throws Exception {
        Files.delete(bin.resolve(program));

        assertThat(run(commits, "README.md", NO_TIME)).isNotZero();
        assertThat(folder.resolve("output")).content().endsWith("==> failed\n");
    }

    @Test
    void aCloneAloneStartsVitessWithItsOwnScript() throws Exception {
        script(bin.resolve("timeout"), "echo \"$2\" >started");

        assertThat(run(104, "README.md", NO_TIME)).isZero();
        assertThat(root.resolve("started")).hasContent(".github/start-vitess");
    }

    @Test
    void threeCommitsOfThePagesRunAllTheirFiles() throws IOException {
        String turns =
                """
                . ./shell/web
                git() { echo "$count"; }
                announce() { :; }
                run_tests() { echo "$5"; }
                sample=true
                for count in 120 121 122; do step_pages; done
                """;
        Process shell = new ProcessBuilder("sh", "-c", turns).start();

        assertThat(shell.inputReader().lines())
                .containsExactly("--shard=1/3", "--shard=2/3", "--shard=3/3");
    }

    @Test
    void aFailedTestFailsTheRun() throws Exception {
        script(root.resolve("dao"), "[ \"$3\" != --pages ]");

        assertThat(run(103, "README.md", NO_TIME)).isEqualTo(1);
    }

    /** The calls of {@code ./dao} after the fixed part. */
    private String heavySteps() throws IOException {
        List<String> calls = Files.readAllLines(root.resolve("calls"));
        assertThat(calls.subList(0, ALWAYS.size())).isEqualTo(ALWAYS);
        return String.join("; ", calls.subList(ALWAYS.size(), calls.size()))
                .replace("test --strict ", "");
    }

    private int run(int commits, String changed, String minutes)
            throws IOException, InterruptedException {
        script(
                bin.resolve("git"),
                "if [ $1 = diff ]; then printf '%%s\\n' %s; else echo %d; fi"
                        .formatted(changed, commits));
        ProcessBuilder builder = new ProcessBuilder("bash", root.resolve(".ci/run").toString());
        builder.environment().clear();
        builder.environment().put("PATH", bin.toString());
        builder.environment().put("DAO_CI_MINUTES", minutes);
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
