package com.rechain.dao.observability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks our files with the tools of Prometheus and Alertmanager, if these are installed. */
class PrometheusToolsTest {
    @Test
    void theRulesAreValid() throws Exception {
        run("promtool", Stream.concat(Stream.of("check", "rules"), names("rules")));
    }

    @Test
    void theRulesPassTheirTests() throws Exception {
        run("promtool", Stream.concat(Stream.of("test", "rules"), names("tests")));
    }

    @Test
    void theExampleForPrometheusIsValid() throws Exception {
        run("promtool", Stream.of("check", "config", "prometheus.yaml"));
    }

    @Test
    void theExampleForAlertmanagerIsValid() throws Exception {
        run("amtool", Stream.of("check-config", "alertmanager.yaml"));
    }

    private static Stream<String> names(String folder) {
        return ModuleFiles.files(folder).stream()
                .map(file -> ModuleFiles.MODULE.relativize(file).toString());
    }

    private static void run(String tool, Stream<String> arguments)
            throws IOException, InterruptedException {
        assumeTrue(
                isInstalled(tool),
                tool
                        + " is not on the PATH; on Debian, install prometheus and"
                        + " prometheus-alertmanager.");
        List<String> command = new ArrayList<>(List.of(tool));
        arguments.forEach(command::add);
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .directory(ModuleFiles.MODULE.toFile())
                        .redirectErrorStream(true);
        // The tools are written in Go, whose default collects garbage after every few megabytes.
        builder.environment().put("GOGC", "800");
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }

    private static boolean isInstalled(String tool) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, tool)));
    }
}
