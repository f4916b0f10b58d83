package com.rechain.dao.perf.lab.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rechain.dao.perf.check.reconcile.Reconciliation;
import com.rechain.dao.perf.cli.UsageException;
import com.rechain.dao.perf.lab.SampleRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportCommandTest {
    private final ReportCommand report = new ReportCommand();

    @TempDir Path root;

    @Test
    void thePageUsesNoExternalResources() throws Exception {
        specimen("a", 5);

        assertThat(report.run(root, List.of("a"))).isZero();

        assertThat(Files.readString(folder("a").resolve("report.html")))
                .startsWith("<!doctype html>")
                .contains("baseline / voting", "passed", "<svg", "Latency, 95th percentile")
                .doesNotContain("http://", "https://", "src=", "<link", "@import", "url(");
    }

    @Test
    void twoRunsAreComparedOnOnePage() throws Exception {
        specimen("a", 5);
        specimen("b", 5);

        assertThat(report.run(root, List.of("a", "b", "--budget", "25"))).isZero();

        assertThat(Files.readString(folder("b").resolve("report-against-a.html")))
                .contains("Comparison with the earlier run", "same", ", before");
    }

    @Test
    void aFailedRunShowsItsProblemsAsText() throws Exception {
        new SampleRun(folder("a"))
                .write(40, 5, 0, new Reconciliation(Map.of(), List.of("<b>lost"), 1));
        Path summary = folder("a").resolve("run.json");
        String digest = "\"statements\":[{\"statement\":\"a < b\",\"count\":900,\"millis\":7}]";
        Files.writeString(
                summary, Files.readString(summary).replace("\"statements\" : [ ]", digest));

        report.run(root, List.of("a"));

        assertThat(Files.readString(folder("a").resolve("report.html")))
                .contains(">failed<", "<p class=bad>&lt;b&gt;lost", "<code>a &lt; b</code>")
                .contains("Database: N+1 statements", "Optimize Queries: fetch", "To confirm")
                .doesNotContain("<b>lost");
    }

    @Test
    void aRegressionBeyondTheBudgetFails() throws Exception {
        specimen("a", 5);
        specimen("b", 10);

        assertThat(report.run(root, List.of("a", "b", "--budget", "25"))).isEqualTo(1);
        assertThat(report.run(root, List.of("b", "a", "--budget", "25"))).isZero();
    }

    @Test
    void wrongArgumentsAreRefused() throws Exception {
        specimen("a", 5);
        specimen("half", 5);
        Files.delete(folder("half").resolve("run.json"));

        assertRefused("report needs one run, or an earlier and a later one.");
        assertRefused(
                "There is no run none in %s.".formatted(root.resolve("perf/results")), "none");
        assertRefused("--budget needs a number of percent.", "a", "--budget", "much");
        assertThatThrownBy(() -> report.run(root, List.of("half")))
                .isInstanceOf(UsageException.class)
                .hasMessageContaining("contains no finished run");
    }

    private void specimen(String name, int millis) throws IOException {
        new SampleRun(folder(name)).writeGood(millis);
    }

    private Path folder(String name) {
        return root.resolve("perf/results").resolve(name);
    }

    private void assertRefused(String sentence, String... arguments) {
        assertThatThrownBy(() -> report.run(root, List.of(arguments)))
                .isInstanceOf(UsageException.class)
                .hasMessage(sentence);
    }
}
