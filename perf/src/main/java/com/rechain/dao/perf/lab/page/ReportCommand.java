package com.rechain.dao.perf.lab.page;

import com.rechain.dao.perf.cli.PerfCommand;
import com.rechain.dao.perf.cli.UsageException;
import com.rechain.dao.perf.compare.Difference;
import com.rechain.dao.perf.diagnose.DiagnoseCommand;
import com.rechain.dao.perf.lab.result.ResourceSeries;
import com.rechain.dao.perf.lab.result.RunFolder;
import com.rechain.dao.perf.lab.result.RunSummary;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code ./dao perf report}: writes a run, or a comparison with an earlier run of the same test, as
 * an HTML page. With {@code --budget}, fails if a figure got worse by more than that percentage.
 */
@Command(
        name = "report",
        description = "Writes a run as an HTML page; with an earlier run before it, a comparison.")
public final class ReportCommand implements PerfCommand {
    @Parameters(paramLabel = "RUN", description = "A folder in perf/results, or its name.")
    private List<String> runs = List.of();

    @Option(names = "--budget", paramLabel = "PERCENT", converter = Percent.class)
    private double budget = Double.POSITIVE_INFINITY;

    @Override
    public int run(Path root) throws Exception {
        if (runs.isEmpty() || runs.size() > 2) {
            throw new UsageException("report needs one run, or an earlier and a later one.");
        }
        RunFolder folder = folder(root, runs.getLast());
        RunFolder earlier = runs.size() == 2 ? folder(root, runs.getFirst()) : null;
        Path page = write(folder, earlier);
        System.out.println(page);
        return earlier == null || withinBudget(earlier.summary(), folder.summary(), budget) ? 0 : 1;
    }

    public static Path write(RunFolder folder, @Nullable RunFolder earlier) throws Exception {
        RunSummary summary = folder.summary();
        Charts.RunData before = null;
        if (earlier != null) {
            before = readRunData(earlier);
            if (!before.summary().cell().name().equals(summary.cell().name())) {
                throw new UsageException(
                        "%s and %s are different tests and cannot be compared."
                                .formatted(before.summary().cell().name(), summary.cell().name()));
            }
        }

        Path page =
                earlier == null
                        ? folder.report()
                        : folder.path()
                                .resolve(
                                        "report-against-%s.html"
                                                .formatted(earlier.path().getFileName()));
        return Files.writeString(
                page,
                PageTemplate.render(
                        new RunPage(
                                readRunData(folder),
                                before,
                                DiagnoseCommand.diagnosis(folder.path()))));
    }

    private static Charts.RunData readRunData(RunFolder folder) {
        RunSummary summary = folder.summary();
        return new Charts.RunData(
                summary, folder.load(summary), new ResourceSeries(folder.observations(summary)));
    }

    private static boolean withinBudget(RunSummary before, RunSummary now, double budget) {
        List<Difference> worse =
                now.comparedWith(before).lines().stream()
                        .filter(line -> line.worsePercent() > budget)
                        .toList();
        for (Difference row : worse) {
            System.out.printf(
                    Locale.ROOT,
                    "%s changed from %.2f to %.2f%s: %.0f %% worse, and the budget is %.0f %%.%n",
                    row.figure().title(),
                    row.base(),
                    row.candidate(),
                    row.figure().unit(),
                    row.worsePercent(),
                    budget);
        }
        return worse.isEmpty() && now.passed();
    }

    static final class Percent implements ITypeConverter<Double> {
        @Override
        public Double convert(String text) {
            try {
                return Double.valueOf(text);
            } catch (NumberFormatException _) {
                throw new UsageException("needs a number of percent.");
            }
        }
    }

    private static RunFolder folder(Path root, String name) {
        Path results = root.resolve("perf").resolve("results");
        Path path = Files.isDirectory(Path.of(name)) ? Path.of(name) : results.resolve(name);
        if (!Files.isDirectory(path)) {
            throw new UsageException("There is no run %s in %s.".formatted(name, results));
        }
        return new RunFolder(path.toAbsolutePath().normalize());
    }
}
