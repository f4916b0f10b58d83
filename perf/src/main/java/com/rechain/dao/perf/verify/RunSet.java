package com.rechain.dao.perf.verify;

import com.rechain.dao.perf.bench.result.BenchReport;
import com.rechain.dao.perf.bench.result.ResultFile;
import com.rechain.dao.perf.cli.UsageException;
import com.rechain.dao.perf.compare.ComparedFigure;
import com.rechain.dao.perf.compare.MeasuredRun;
import com.rechain.dao.perf.lab.result.RunFolder;
import com.rechain.dao.perf.lab.result.RunSummary;
import com.rechain.dao.perf.observe.ObservationWindow;
import com.rechain.dao.perf.observe.Timeline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Reads a folder of runs: load tests ({@code run.json}) or benchmark results ({@code
 * results.json}), each in its own subfolder.
 */
final class RunSet {
    private static final String LAB = "run.json";
    private static final String BENCH = "results.json";

    private RunSet() {}

    /**
     * @throws UsageException when there are no runs, or one is incomplete
     */
    static List<MeasuredRun> read(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            throw new UsageException("There is no folder %s.".formatted(folder));
        }
        List<MeasuredRun> runs = new ArrayList<>();
        try (Stream<Path> inside = Files.list(folder)) {
            for (Path run : inside.filter(Files::isDirectory).sorted().toList()) {
                if (Files.exists(run.resolve(LAB))) {
                    runs.add(ofLab(run));
                } else if (Files.exists(run.resolve(BENCH))) {
                    runs.add(ofBench(run));
                } else {
                    throw new UsageException(
                            "%s contains no finished run: it has neither %s nor %s."
                                    .formatted(run, LAB, BENCH));
                }
            }
        }
        if (runs.isEmpty()) {
            throw new UsageException("There are no runs in %s.".formatted(folder));
        }
        return runs;
    }

    private static MeasuredRun ofLab(Path folder) throws IOException {
        RunSummary run = new RunFolder(folder).summary();
        Map<ComparedFigure, Double> figures = run.answers().figures();
        long requests = run.answers().requests();
        if (requests > 0 && Files.exists(folder.resolve(Timeline.FILE))) {
            figures.put(ComparedFigure.CPU, cpuMicros(folder) / requests);
        }
        Instant begin = Instant.ofEpochMilli(run.begin());
        Duration took = Duration.ofMillis(Math.round(1e3 * run.sending().seconds()));
        return new MeasuredRun(begin, begin.plus(took), figures);
    }

    /** CPU time of services, databases, Redis and Kafka, without the load tool. */
    private static double cpuMicros(Path folder) throws IOException {
        ObservationWindow window = new ObservationWindow(Timeline.read(folder));
        return ObservationWindow.STATIONS.stream()
                .flatMap(prefix -> window.sources(prefix).stream())
                .distinct()
                .mapToDouble(source -> 1e6 * window.delta(source, "cpu_seconds"))
                .sum();
    }

    private static MeasuredRun ofBench(Path folder) {
        BenchReport results = ResultFile.read(folder);
        try {
            Instant at = Instant.parse(results.at());
            return new MeasuredRun(at, at, results.medians());
        } catch (DateTimeParseException _) {
            throw new UsageException(
                    "%s has no valid time in \"at\".".formatted(folder.resolve(BENCH)));
        }
    }
}
