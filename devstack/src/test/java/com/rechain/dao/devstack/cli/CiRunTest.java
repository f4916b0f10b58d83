package com.rechain.dao.devstack.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code .ci/run} in a small repository, with stand-ins for {@code ./dao} and the machine. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "CI runs on Linux")
class CiRunTest {
    private static final String FIXED = "check --all; test --strict; --integration; --web-journeys";
    private static final String NO_TIME = "DAO_CI_MINUTES=-1";
    private static final String BATCH = "voting-service/src/main/java/CounterBatch.java";

    @TempDir Path folder;

    @BeforeEach
    void aCloneAndAMachine() throws Exception {
        Shell.run(folder, "sh \"$SOURCES/devstack/src/test/resources/ci-clone.sh\"");
    }

    @ParameterizedTest
    @CsvSource({
        "user-service/src/main/resources/db/V9.sql, text, releases cluster",
        "user-service/src/main/java/Purge.java, DELETE FROM session, releases",
        BATCH + ", UPDATE counter, releases shards",
        "platform/service/src/main/java/Outbox.java, Sql.of(text), releases shards",
        "voting-service/src/main/java/ExportRows.java, text, ''",
        "voting-service/src/test/java/BoxIT.java, SELECT 1, ''",
        "web/src/main.tsx, text, pages",
        "gateway/Dockerfile, text, compose cluster",
        "perf/k6/vote.js, text, tools lab",
        "helm/rechain-dao/values.yaml, text, tools cluster",
        "contracts/openapi/gateway.yaml, text, strangers",
        "tally/proofs/src/main/java/log/Tree.java, text, slow"
    })
    void theChangedFilesAndTheirContentMakeStepsDue(String file, String content, String steps)
            throws Exception {
        commit(file, content);

        assertThat(due()).isEqualTo(steps);
    }

    @Test
    void deletedSqlIsAChangeOfSql() throws Exception {
        commit(BATCH, "SELECT 1");
        ci("", "shards");
        assertThat(due()).isEqualTo("releases");

        Files.delete(folder.resolve("clone").resolve(BATCH));

        assertThat(due()).isEqualTo("shards");
    }

    @Test
    void withNothingDueTheFixedPartIsAllGood() throws Exception {
        assertThat(ci("", "")).startsWith("0 ==> all good");
        assertThat(calls()).isEqualTo(FIXED);
    }

    @Test
    void aStepStaysDueUntilItHasPassed() throws Exception {
        commit("web/index.html", "text");
        commit("README.md", "text");

        assertThat(ci(NO_TIME, "")).matches("0 .*still due.*: pages").doesNotContain("all good");
        assertThat(ci("FAILING=--pages", "")).isEqualTo("1 ==> failed; still due: pages");
        assertThat(ci("", "pages")).startsWith("0 ==> all good");
        assertThat(folder.resolve("clone/.ci/passed"))
                .content()
                .contains("pages " + Shell.run(folder, "git -C clone rev-parse HEAD"));
    }

    @Test
    void theOldestDebtComesFirstAndTheClusterRunsOnlyByItsName() throws Exception {
        commit("docker/run", "first");
        commit("web/index.html", "text");
        commit("pom.xml", "text");
        commit("docker/run", "second");

        assertThat(ci("", "")).matches("0 .*still due.*: cluster");
        assertThat(ci("", "cluster")).startsWith("0 ==> all good");
        assertThat(calls())
                .isEqualTo(
                        FIXED
                                + "; --compose --jib; --pages; --tools; docs check; images; --cluster");
    }

    @Test
    void aStepWithoutAKnownCommitIsDue() throws Exception {
        commit(".ci/passed", "tools never\npages " + "1".repeat(40) + "\n");

        assertThat(ci("", "")).matches("0 .*still due.*: cluster");
        assertThat(calls())
                .contains(
                        "--tools",
                        "--releases",
                        "--strangers",
                        "--pages",
                        "--vitess",
                        "--compose",
                        "--plant-loss",
                        "--slow",
                        "--lab");
    }

    @Test
    void aPassWithUncommittedChangesIsNotRecorded() throws Exception {
        commit("web/index.html", "text");
        Files.writeString(folder.resolve("clone/Fix.java"), "text");

        assertThat(ci("", "pages")).matches("0 .*still due.*: pages");
    }

    /** {@code timeout} starts Vitess. */
    @ParameterizedTest
    @CsvSource({
        "'', docker",
        "shards, timeout",
        "compose, docker",
        "lab, k6",
        "'', chromium",
        "'', firefox-esr"
    })
    void aStepThatLacksAProgramFailsTheRun(String step, String program) throws Exception {
        Files.delete(folder.resolve("bin").resolve(program));

        assertThat(ci("", step)).matches("[1-9]\\d* ==> failed");
    }

    @Test
    void aCloneAloneStartsVitessWithItsOwnScript() throws Exception {
        ci("", "shards");

        assertThat(folder.resolve("started")).content().contains(" .github/start-vitess ");
    }

    @ParameterizedTest
    @CsvSource({"'', up; 25; node-b killed; up; down", "KUBECONFIG=own, ''"})
    void theClusterBesideTheCloneIsUsedUnlessAnotherIsNamed(String variable, String calls)
            throws Exception {
        Shell.run(folder, "sh \"$SOURCES/devstack/src/test/resources/ci-cluster.sh\"");

        assertThat(ci(variable, "cluster")).startsWith("0 ");
        assertThat(calls()).isEqualTo(calls);
    }

    @Test
    void threeCommitsOfThePagesRunAllTheirFiles() throws Exception {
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

    private void commit(String file, String content) throws Exception {
        Path path = folder.resolve("clone").resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, content);
        Shell.run(folder, "cd clone; git add -A; git commit -q -m change");
    }

    private String due() throws Exception {
        return Shell.run(folder, "clone/.ci/run --due").strip().replace('\n', ' ');
    }

    /** Returns the exit status and the last line. */
    private String ci(String variable, String step) throws Exception {
        String script =
                """
                set +e
                env -i "PATH=$PWD/bin" "HOME=$PWD" %s bash clone/.ci/run %s >output 2>&1
                echo "$? $(tail -n 1 output)"
                """;
        return Shell.run(folder, script.formatted(variable, step)).strip();
    }

    private String calls() throws Exception {
        return String.join("; ", Files.readAllLines(folder.resolve("calls")))
                .replace("test --strict ", "");
    }
}
