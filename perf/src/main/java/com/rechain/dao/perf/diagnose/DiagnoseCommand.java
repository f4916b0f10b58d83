package com.rechain.dao.perf.diagnose;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.perf.cli.PerfCommand;
import com.rechain.dao.perf.diagnose.figure.DigestFigures;
import com.rechain.dao.perf.diagnose.figure.FigureCalculator;
import com.rechain.dao.perf.diagnose.figure.Figures;
import com.rechain.dao.perf.observe.ObservationWindow;
import com.rechain.dao.perf.observe.Timeline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ./dao perf diagnose RUN [--healthy RUN] [--json]}: names the bottleneck of a run. */
@Command(
        name = "diagnose",
        description = "Names the bottleneck of a run from its recorded metrics.")
public final class DiagnoseCommand implements PerfCommand {
    private static final String HEALTHY_FILE = "healthy.json";

    @Parameters(index = "0", paramLabel = "RUN")
    private Path folder = Path.of("");

    @Option(names = "--healthy", paramLabel = "RUN")
    private @Nullable Path healthyFolder;

    @Option(names = "--json")
    private boolean asJson;

    @Override
    public int run(Path root) throws IOException {
        Figures run = figures(folder);
        Figures healthy = healthyFolder == null ? healthyBeside(folder) : figures(healthyFolder);
        Diagnosis diagnosis = Diagnosis.of(run, healthy);
        ObjectMapper json = new ObjectMapper();
        String text =
                json.writerWithDefaultPrettyPrinter()
                        .writeValueAsString(DiagnosisJson.of(diagnosis));
        Files.writeString(folder.resolve("diagnosis.json"), text);
        System.out.println(asJson ? text : DiagnosisText.of(diagnosis));
        if (healthy == Figures.NONE && !asJson) {
            System.out.println(
                    "No healthy run to compare with (--healthy RUN): CPU, allocation, statements,"
                            + " caches and network were not checked.");
        }
        return 0;
    }

    /** Diagnoses a run, comparing it with a {@code healthy.json} nearby if there is one. */
    public static Diagnosis diagnosis(Path run) throws IOException {
        return Diagnosis.of(figures(run), healthyBeside(run));
    }

    public static Figures figures(Path run) throws IOException {
        Map<String, Double> figures =
                new TreeMap<>(FigureCalculator.of(new ObservationWindow(Timeline.read(run))).all());
        DigestFigures.addTo(figures, run);
        return new Figures(figures);
    }

    /** Reads the healthy figures from the run's folder or its parent; NONE if there are none. */
    private static Figures healthyBeside(Path run) {
        Path beside = run.toAbsolutePath().getParent();
        for (Path folder : beside == null ? List.of(run) : List.of(run, beside)) {
            if (Files.isRegularFile(folder.resolve(HEALTHY_FILE))) {
                return Figures.read(folder.resolve(HEALTHY_FILE));
            }
        }
        return Figures.NONE;
    }
}
