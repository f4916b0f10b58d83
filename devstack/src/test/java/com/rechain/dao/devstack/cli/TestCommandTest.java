package com.rechain.dao.devstack.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs {@code ./dao test} on a machine without shellcheck, browsers and Docker, with a Maven that
 * ends with success and writes the given report for integration tests.
 */
class TestCommandTest {
    private static final String PROGRAMS =
            "sh sleep cmp awk cat cp cut date dirname find grep head mkdir mktemp mv rm sed sort tail touch tr wc";
    private static final String MAVEN =
            """
            #!/bin/sh
            [ "$1" != -v ] || { echo 'Apache Maven 3.9.0'; exit; }
            here=$(dirname "$0")
            echo "$*" >>"$here/runs"
            report=$here/report
            for word in "$@"; do
                case $word in
                    -Ddao.reports=*) reports=${word#*=} ;;
                    package) report=$here/unit-report ;;
                esac
            done
            echo '[INFO] a line of Maven'
            [ -n "$reports" ] || exit 0
            mkdir -p "$reports/tally"
            cp "$report" "$reports/tally/TEST-a.xml"
            echo '[INFO] --- maven-jar-plugin:3.4.2:jar (default-jar) @ tally ---'
            [ ! -f "$here/second-report" ] || [ "$report" != "$here/report" ] || cp "$here/second-report" "$here/report"
            echo 'kafka started in 4.5s'
            """;
    private static final String NPM =
            """
            #!/bin/sh
            mkdir -p node_modules
            [ "$2" != test ] || { mkdir -p "$DAO_REPORTS" && cp "${0%/*}/unit-report" "$DAO_REPORTS/TEST-web.xml"; }
            """;
    private static final String PASSED = "<testcase name=\"counts\" classname=\"a.VoteIT\"/>\n";
    private static final String ABORTED =
            """
            <testcase name="" classname="a.EdgeIT">
              <skipped type="org.opentest4j.TestAbortedException"><![CDATA[org.opentest4j.TestAbortedException: Assumption failed: needs nginx
            \tat a.EdgeIT.start(EdgeIT.java:1)
            ]]></skipped>
            </testcase>
            """;

    @TempDir Path root;
    @TempDir Path bin;

    private record Run(int exitCode, String output) {
        String verdict() {
            return output.lines().toList().getLast();
        }
    }

    @BeforeEach
    void aCloneAndAMachine() throws IOException {
        Files.copy(Path.of("../dao"), root.resolve("dao"));
        Path shell = Files.createDirectories(root.resolve("devstack/shell"));
        try (Stream<Path> files = Files.list(Path.of("shell"))) {
            for (Path file : files.toList()) {
                Files.copy(file, shell.resolve(file.getFileName()));
            }
        }
        for (String program : PROGRAMS.split(" ", -1)) {
            Files.createSymbolicLink(bin.resolve(program), onThePath(program));
        }
        Files.writeString(root.resolve("pom.xml"), "<module>tally</module>\n");
        Path node = Files.createDirectories(root.resolve("web/tools/node"));
        Files.copy(Path.of("../web/tools/node/with-node"), node.resolve("with-node"));
        Files.createFile(root.resolve("web/package-lock.json"));
        program("node", "#!/bin/sh\necho v24.0.0");
        program("npm", NPM);
        program("mvn", MAVEN);
        program("uname", "#!/bin/sh\necho Linux x86_64");
        Files.writeString(bin.resolve("unit-report"), PASSED + PASSED);
        report(PASSED);
    }

    @Test
    void aRunHasALineForEachModuleAndGroupAndNeedsNoFurtherTool() throws Exception {
        Run run = test();

        assertThat(run.output())
                .containsPattern("tally +2 passed")
                .containsPattern("journeys +ok .* 1 passed")
                .containsPattern("web-unit +ok .* 2 passed")
                .doesNotContain("a line of Maven");
        assertThat(root.resolve("target/tests-journeys.log")).content().contains("a line of Maven");
        assertThat(run.verdict()).isEqualTo("OK: 5 passed, 0 failed");
        assertThat(bin.resolve("runs")).content().doesNotContain("-Plint");
        assertThat(run.exitCode()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"--scripts", "--browser", "--containers", "--compose", "--cluster"})
    void aStepThatIsDueAndCannotRunFails(String option) throws Exception {
        Run run = test(option);

        assertThat(run.output()).contains(": needs ");
        assertThat(run.verdict()).startsWith("FAILED: ");
        assertThat(run.exitCode()).isEqualTo(1);
    }

    @Test
    void aTestThatGivesUpIsNamedAndFailsAStrictRun() throws Exception {
        report(PASSED + ABORTED);

        Run usual = test("--journeys");
        Run strict = test("--journeys", "--strict");

        assertThat(usual.output()).contains("journeys: EdgeIT: needs nginx\n");
        assertThat(usual.verdict()).isEqualTo("INCOMPLETE: 1 passed, 0 failed, 1 skipped");
        assertThat(usual.exitCode()).isZero();
        assertThat(strict.exitCode()).isEqualTo(1);
    }

    @Test
    void aClassThatGivesUpAsAWholeFailsAStrictRun() throws Exception {
        report(PASSED + "<testsuite name=\"a.ProviderIT\">\n</testsuite>\n");

        Run run = test("--journeys", "--strict");

        assertThat(run.output()).contains("a.ProviderIT: none of its tests has run");
        assertThat(run.exitCode()).isEqualTo(1);
    }

    @Test
    void aTestThatMavenHasRunAgainFailsAStrictRun() throws Exception {
        report(
                """
                <testcase name="a" classname="a.SlowIT">
                  <skipped message="covered elsewhere"/>
                </testcase>
                <testcase name="races" classname="a.RaceIT">
                  <flakyFailure message="late"/>
                  <system-out><![CDATA[printed:
                <failure message="only text"/>
                ]]></system-out>
                </testcase>
                """);

        Run run = test("--strict", "--journeys");

        assertThat(run.output()).contains("journeys: covered elsewhere", "journeys: RaceIT races");
        assertThat(run.verdict()).isEqualTo("FAILED: 1 passed, 0 failed, 1 skipped");
        assertThat(test("--journeys").verdict()).isEqualTo("OK: 1 passed, 0 failed, 1 skipped");
    }

    @Test
    void aFailedTestFailsTheRunWhateverMavenSays() throws Exception {
        report(
                """
                <testcase name="counts" classname="a.VoteIT">
                  <failure message="expected: &lt;3&gt;"/>
                </testcase>
                """);

        Run run = test("--journeys");

        assertThat(run.output()).contains("journeys: VoteIT counts: expected: <3>");
        assertThat(run.verdict()).isEqualTo("FAILED: 0 passed, 1 failed");
        assertThat(run.exitCode()).isEqualTo(1);
    }

    @Test
    void aRunWithoutTestsFails() throws Exception {
        report("");

        assertThat(test("--journeys").exitCode()).isEqualTo(1);
        assertThat(test("--integration", "-Dit.test=MisspeltIT").output())
                .contains("no test has run");
    }

    @Test
    void budgetsAndRecordedStatementsAreCheckedAfterAllOtherGroups() throws Exception {
        program("docker", "#!/bin/sh");

        assertThat(test("--integration").verdict()).isEqualTo("OK: 12 passed, 0 failed");

        assertThat(Files.readAllLines(bin.resolve("runs")).reversed().subList(0, 2))
                .allMatch(run ->
                        run.matches(
                                ".*-Ddao.lane=-(statements|budgets) .*-Ddao.backing=containers"));
    }

    @Test
    void oneBuildServesTheUnitTestsAndTheJourney() throws Exception {
        test();

        List<String> runs = Files.readAllLines(bin.resolve("runs"));
        assertThat(runs.getFirst()).contains("-DskipUnitTests=true").doesNotContain("-Pbuilt");
        assertThat(runs.subList(1, runs.size()))
                .hasSize(2)
                .allMatch(run -> run.contains("-Pbuilt"));
    }

    @Test
    void aFailedBuildIsNamedAndNoTestOfJavaRuns() throws Exception {
        program(
                "mvn",
                MAVEN.replace("echo '[INFO] a line of Maven'", "echo '[ERROR] Vote.java'; exit 1"));

        Run run = test();

        assertThat(run.output())
                .contains(
                        "[ERROR] Vote.java",
                        "java: not run, because",
                        "journeys: not run, because");
        assertThat(Files.readAllLines(bin.resolve("runs"))).hasSize(1);
        assertThat(run.exitCode()).isEqualTo(1);
    }

    @Test
    void withoutDockerTheIntegrationTestsFallBackAndSaySo() throws Exception {
        Run run = test("--integration");

        assertThat(run.output()).contains("use the embedded MariaDB");
        assertThat(run.verdict()).isEqualTo("INCOMPLETE: 12 passed, 0 failed");
        assertThat(test("--integration", "--strict").exitCode()).isEqualTo(1);
    }

    @Test
    void lintCompilesAgainWhatWasCompiledWithoutIt() throws Exception {
        Path status =
                root.resolve(
                        "tally/target/maven-status/maven-compiler-plugin/compile/default-compile");
        Files.createFile(Files.createDirectories(status).resolve("inputFiles.lst"));

        assertThat(test("--java-lint", "--web-lint").exitCode()).isZero();

        assertThat(status).isEmptyDirectory();
        assertThat(bin.resolve("runs")).content().contains("-Plint");
    }

    @ParameterizedTest(name = "{0} fails, and {1} is listed: exit code {2}")
    @CsvSource({
        "MailIT, MailIT, 0",
        "MailIT, OtherIT, 1",
        "VoteRaceIT, VoteRaceIT, 1",
        "AccessIT, AccessIT, 1",
        "CountTest, CountTest, 1"
    })
    void onlyAListedTestGetsASecondTry(String failing, String listed, int exitCode)
            throws Exception {
        Path list = Files.createDirectories(root.resolve(".ci")).resolve("unstable-tests");
        Files.writeString(list, listed + " sends | the server is late\n");
        report(
                "<testcase name=\"sends\" classname=\"a.%s\">\n<failure message=\"late\"/>\n"
                        .formatted(failing));
        Files.writeString(bin.resolve("second-report"), PASSED);

        Run run = test("--journeys", "--strict");

        assertThat(run.exitCode()).isEqualTo(exitCode);
        assertThat(run.output().contains(failing + " sends: the server is late"))
                .isEqualTo(exitCode == 0);
    }

    @Test
    void theListOfUnstableTestsIsShortAndHasCauses() throws IOException {
        assertThat(Files.readAllLines(Path.of("../.ci/unstable-tests")))
                .filteredOn(line -> !line.startsWith("#"))
                .hasSizeLessThanOrEqualTo(5)
                .allMatch(line -> line.matches("\\S+ .+ \\| .{20,}"));
    }

    @Test
    void neitherMavenNorVitestRunsATestAgain() {
        assertThat(Path.of("../pom.xml")).content().doesNotContain("rerunFailingTestsCount");
        assertThat(Path.of("../web/vitest.config.ts")).content().doesNotContain("retry");
    }

    @Test
    void theSummaryHasTheSecondsOfClassesAndStarts() throws Exception {
        report("<testsuite name=\"a.VoteIT\" time=\"12.34\">\n" + PASSED + "</testsuite>\n");

        assertThat(test("--journeys").output())
                .containsSubsequence("12.3 s  journeys: VoteIT", "4.5 s  journeys: start of kafka");
    }

    @Test
    void aStrictRunRefusesAPlatformThatItHasNotStarted() throws Exception {
        for (String present : List.of("chromium", "firefox", "curl")) {
            program(present, "#!/bin/sh");
        }

        assertThat(test("--web-journeys", "--strict").output())
                .contains("Another platform answers on port 8080");
    }

    @Test
    void theRowsOfTheLabCountAsTests() throws Exception {
        Files.createDirectories(root.resolve("perf/artillery"));
        // The first program that writes to the log of the lab.
        program("npm", "#!/bin/sh\necho '| a | k6 | passed |\n| b | k6 | FAILED |'\nexit 1");

        Run run = test("--lab");

        assertThat(run.output()).contains("lab: b with k6");
        assertThat(run.verdict()).isEqualTo("FAILED: 1 passed, 1 failed");
    }

    @Test
    void optionsForMavenGoToMaven() throws Exception {
        assertThat(test("-pl", "tally").output()).contains("a line of Maven");
        assertThat(bin.resolve("runs"))
                .content()
                .contains(
                        " verify -Pquick -pl tally,tally/counting,tally/proofs,tally/chain,tally/verifier ");
        assertThat(test("--java", "--integraton").exitCode()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"Darwin arm64", "Linux aarch64"})
    void otherSystemsRunTheJourneysInContainers(String system) throws Exception {
        program("uname", "#!/bin/sh\necho " + system);

        assertThat(test().output()).contains("journeys: needs a running Docker");

        program("docker", "#!/bin/sh");

        assertThat(test("--journeys").verdict()).isEqualTo("OK: 1 passed, 0 failed");
        assertThat(Files.readAllLines(bin.resolve("runs")).getLast())
                .contains("-Ddao.backing=local", "JourneyIT");
    }

    @Test
    void otherSystemsNameTheTestsThatNeedTheEmbeddedServers() throws Exception {
        program("uname", "#!/bin/sh\necho Darwin arm64");
        program("docker", "#!/bin/sh");

        Run run = test("--integration");

        assertThat(run.output()).contains("integration: released data, backups");
        assertThat(run.verdict()).isEqualTo("INCOMPLETE: 9 passed, 0 failed");
    }

    private void program(String name, String script) throws IOException {
        assertThat(Files.writeString(bin.resolve(name), script).toFile().setExecutable(true))
                .isTrue();
    }

    private void report(String testCases) throws IOException {
        Files.writeString(bin.resolve("report"), testCases);
    }

    private Run test(String... options) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of("sh", root.resolve("dao").toString(), "test"));
        command.addAll(List.of(options));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().put("PATH", bin.toString());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process shell = builder.start();
        String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Run(shell.waitFor(), output);
    }

    static Path onThePath(String program) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .map(folder -> Path.of(folder, program))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow();
    }
}
