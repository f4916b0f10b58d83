package com.rechain.dao.devstack.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The groups of {@code shell/groups} agree with the integration tests in the repository. */
class TestGroupsTest {
    private static final Path ROOT = Path.of("..");
    private static final String SOURCES = "/src/test/java/";
    private static final List<String> TESTS = new ArrayList<>();

    private record Group(List<String> modules, List<String> patterns) {
        boolean runs(String test) {
            return patterns.stream().anyMatch(pattern -> finds(pattern, test))
                    && patterns.stream()
                            .filter(pattern -> pattern.startsWith("!"))
                            .noneMatch(pattern -> finds(pattern.substring(1), test));
        }

        boolean finds(String pattern, String test) {
            String expression = pattern.replace("**/", "(?:.+/)?").replace("*", "[^/]*");
            String[] parts = test.split(SOURCES, 2);
            return modules.contains(parts[0]) && parts[1].matches(expression + "\\.java");
        }
    }

    @BeforeAll
    static void findTests() throws IOException {
        String pom = Files.readString(ROOT.resolve("pom.xml"));
        for (var module :
                Pattern.compile("<module>(.+)</module>").matcher(pom).results().toList()) {
            Path folder = ROOT.resolve(module.group(1) + SOURCES);
            try (Stream<Path> files = Files.exists(folder) ? Files.walk(folder) : Stream.empty()) {
                files.map(file -> ROOT.relativize(file).toString())
                        .filter(file -> file.endsWith("IT.java"))
                        .forEach(TESTS::add);
            }
        }
    }

    @Test
    void everyIntegrationTestIsInExactlyOneGroup() throws IOException {
        List<Group> groups =
                groups("journeys", "integration", "recorded", "slow", "strangers", "tools");
        List<Group> deployed = groups("compose", "cluster", "releases");

        assertThat(TESTS)
                .hasSizeGreaterThan(200)
                .filteredOn(test -> {
                    long runs = groups.stream().filter(group -> group.runs(test)).count();
                    return runs > 1
                            || (runs == 0
                                    && deployed.stream().noneMatch(group -> group.runs(test)));
                })
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "journeys",
                "integration",
                "recorded",
                "slow",
                "strangers",
                "releases",
                "tools",
                "vitess",
                "vitess-sample",
                "compose",
                "cluster"
            })
    void everyPatternFindsATest(String step) throws IOException {
        assertThat(groups(step))
                .isNotEmpty()
                .allSatisfy(group ->
                        assertThat(group.patterns())
                                .map(pattern -> pattern.replaceFirst("^!", ""))
                                .allMatch(pattern ->
                                        TESTS.stream()
                                                .anyMatch(test -> group.finds(pattern, test))));
    }

    @Test
    void theNightlyWorkflowRunsEveryStepStrictly() throws IOException {
        String script = ". ./shell/tests; echo $all_steps";
        String steps = new ProcessBuilder("sh", "-c", script).start().inputReader().readLine();
        String workflow = Files.readString(ROOT.resolve(".github/workflows/nightly.yaml"));

        assertThat(steps.split(" "))
                .hasSizeGreaterThan(10)
                .allSatisfy(step ->
                        assertThat(workflow)
                                .containsPattern(
                                        "dao test --strict(\\s+--\\S+)*?\\s+" + step + "\\s"));
        assertThat(workflow).contains("./dao chaos");
    }

    @Test
    void theWorkflowRunsEveryGroupOfIntegrationTestsOnce() throws IOException {
        String script = ". ./shell/groups; test_groups integration; test_groups recorded";
        Stream<String> groups =
                new ProcessBuilder("sh", "-c", script).start().inputReader().lines();
        String workflow = Files.readString(ROOT.resolve(".github/workflows/ci.yaml"));

        assertThat(
                        Pattern.compile("(?:groups: |GROUPS=)([a-z -]+)")
                                .matcher(workflow)
                                .results()
                                .flatMap(job -> Stream.of(job.group(1).split(" "))))
                .containsExactlyInAnyOrderElementsOf(
                        groups.map(line -> line.split(" ", 2)[0]).toList());
    }

    private static List<Group> groups(String... steps) throws IOException {
        String script =
                ". ./shell/groups; for step in "
                        + String.join(" ", steps)
                        + "; do test_groups $step; done";
        Process shell = new ProcessBuilder("sh", "-c", script).redirectErrorStream(true).start();
        return new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                .lines()
                .map(line -> line.split(" ", -1))
                .map(words -> new Group(List.of(words[1].split(",")), List.of(words[2].split(","))))
                .toList();
    }
}
