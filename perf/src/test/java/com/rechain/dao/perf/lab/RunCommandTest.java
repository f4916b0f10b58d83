package com.rechain.dao.perf.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rechain.dao.perf.cli.CommandLines;
import com.rechain.dao.perf.cli.UsageException;
import com.rechain.dao.perf.lab.tool.LoadTool;
import com.rechain.dao.perf.lab.tool.LoadTools;
import com.rechain.dao.perf.scenario.Scale;
import com.rechain.dao.perf.scenario.Scenario;
import com.rechain.dao.perf.scenario.TestType;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RunCommandTest {
    private final LoadTools tools = new LoadTools(Path.of(".."), Map.of("HOME", "/nowhere"));

    @Test
    void withoutOptionsAllTestsRunAtTheSmallestScale() {
        RunCommand options = parse();

        assertThat(options.types()).containsExactly(TestType.values());
        assertThat(options.scenarios()).containsExactly(Scenario.values());
        assertThat(options.scale()).isEqualTo(Scale.CI);
        assertThat(options.tools(tools))
                .extracting(LoadTool::name)
                .containsExactly("k6", "artillery", "jmeter");
    }

    @Test
    void oneTestIsChosenByTypeAndScenario() {
        RunCommand options =
                parse(
                        "--tool",
                        "k6",
                        "--type",
                        "spike",
                        "--scenario",
                        "voting",
                        "--scale",
                        "local");

        assertThat(options.types()).containsExactly(TestType.SPIKE);
        assertThat(options.scenarios()).containsExactly(Scenario.VOTING);
        assertThat(options.scale()).isEqualTo(Scale.LOCAL);
    }

    @Test
    void unknownValuesAreRefusedWithTheKnownOnes() {
        assertRefused(
                "--type must be one of baseline, stress, spike, volume, not soak.",
                "--type",
                "soak");
        assertRefused(
                "--scenario must be one of registration, proposal, voting, retrieval, upload, visits, not login.",
                "--scenario",
                "login");
        assertRefused("--scale must be one of ci, local, full, not huge.", "--scale", "huge");
        assertRefused(
                "--tool must be one of k6, artillery, jmeter, not gatling.", "--tool", "gatling");
    }

    @Test
    void anUnknownOptionIsRefused() {
        assertThatThrownBy(() -> parse("--users", "5"))
                .isInstanceOf(UsageException.class)
                .hasMessageStartingWith("run has no option --users");
        assertRefused("--url needs a value.", "--url");
    }

    @Test
    void aMissingToolSaysHowToInstallIt() {
        LoadTool k6 = tools.all().getFirst();

        assertThat(k6.missing())
                .hasValue("k6 is not on the PATH: install it with go install go.k6.io/k6@v1.8.1.");
    }

    private static RunCommand parse(String... arguments) {
        return (RunCommand) CommandLines.parse(new RunCommand(), List.of(arguments));
    }

    private void assertRefused(String sentence, String... arguments) {
        assertThatThrownBy(() -> new RunCommand().run(Path.of(".."), List.of(arguments)))
                .isInstanceOf(UsageException.class)
                .hasMessage(sentence);
    }
}
