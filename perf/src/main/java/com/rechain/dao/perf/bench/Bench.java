package com.rechain.dao.perf.bench;

import com.rechain.dao.perf.bench.result.BenchReport;
import com.rechain.dao.perf.bench.result.BenchmarkResult;
import com.rechain.dao.perf.bench.result.MarkdownPage;
import com.rechain.dao.perf.bench.result.ResultFile;
import com.rechain.dao.perf.bench.suite.visit.InteractiveCrowd;
import com.rechain.dao.perf.bench.trial.Benchmark;
import com.rechain.dao.perf.bench.trial.BenchmarkRun;
import com.rechain.dao.perf.cli.CommandLines;
import com.rechain.dao.perf.cli.GitRevision;
import com.rechain.dao.perf.cli.PerfCommand;
import com.rechain.dao.perf.cli.UsageException;
import com.rechain.dao.perf.compare.Comparison;
import com.rechain.dao.perf.compare.Improvement;
import com.rechain.dao.perf.measure.MachineFacts;
import com.rechain.dao.perf.measure.Profiler;
import com.rechain.dao.perf.peer.MissingToolException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;

/**
 * {@code ./dao bench}: runs benchmarks, which the command line calls rows, and the baselines
 * (peers) they are compared with. Prints a table and keeps the results. Exits with 0 if everything
 * was measured, even if targets were missed, with 1 if a benchmark failed, and with 2 for a wrong
 * argument.
 */
@Command(name = "bench", description = "Runs benchmarks and compares them with their peers.")
public final class Bench implements PerfCommand {
    static final int ROUNDS = 3;
    private static final int MAX_ROUNDS = 100;
    private static final int COMMIT_DIGITS = 9;

    @Parameters(paramLabel = "<row>", description = "The benchmarks to run; by default all.")
    List<String> names = List.of();

    @Option(names = "--rounds")
    int rounds = ROUNDS;

    @Option(
            names = "--warm-up",
            paramLabel = "<seconds>",
            description = "Ends a warm-up after that time, even if code is still being compiled.")
    int warmUpSeconds = Integer.MAX_VALUE;

    @Option(names = "--profile", description = "Records flame graphs.")
    boolean profile;

    @Option(
            names = "--hold",
            paramLabel = "today|released",
            description = "Holds a crowd on that build, and changes it by the lines that you type.")
    String held = "";

    @Option(names = "--list", description = "Lists all rows and their goals.")
    boolean list;

    @Option(
            names = "--compare",
            arity = "2",
            paramLabel = "<folder>",
            description = "Compares a base with a candidate; exits with 1 if any figure is worse.")
    List<Path> compared = List.of();

    public static void main(String[] arguments) throws Exception {
        CommandLines.runAndExit(new Bench(), arguments);
    }

    @Override
    public void validate(ParseResult parsed) {
        CommandLines.requireAlone(parsed, "--list", "--compare");
        if (compared.size() > 2) {
            throw new UsageException("--compare was given twice.");
        }
        if (!held.matches("|today|released") || (!held.isEmpty() && !names.isEmpty())) {
            throw new UsageException("--hold needs 'today' or 'released', and no row.");
        }
        if (warmUpSeconds < 1) {
            throw new UsageException(
                    "--warm-up needs at least 1 second, not '%d'.".formatted(warmUpSeconds));
        }
        if (rounds < 1 || rounds > MAX_ROUNDS) {
            throw new UsageException(
                    "--rounds needs a number from 1 to %d, not '%d'."
                            .formatted(MAX_ROUNDS, rounds));
        }
    }

    @Override
    public int run(Path root) throws IOException {
        if (list) {
            System.out.print(Benchmarks.table());
            return 0;
        }
        return compared.isEmpty() ? measure(root) : compare(compared.get(0), compared.get(1));
    }

    private static int compare(Path base, Path candidate) {
        BenchReport from = ResultFile.read(base);
        BenchReport to = ResultFile.read(candidate);
        Comparison comparison = to.comparedWith(from);
        System.out.printf("base %s of %s%n", from.commit(), from.at());
        System.out.printf("candidate %s of %s%n%n", to.commit(), to.at());
        if (!from.machine().equals(to.machine())) {
            System.out.printf(
                    "The results come from different machines, so compare only ratios to a"
                            + " peer:%n  %s%n  %s%n%n",
                    from.machine(), to.machine());
        }
        System.out.print(comparison.table());
        return comparison.verdict() == Improvement.WORSE ? 1 : 0;
    }

    private int measure(Path root) throws IOException {
        List<Benchmark> rows =
                held.isEmpty()
                        ? Benchmarks.named(names)
                        : List.of(new InteractiveCrowd(held.equals("released")));
        Instant began = Clock.systemUTC().instant().truncatedTo(ChronoUnit.SECONDS);
        String revision = GitRevision.of(root, COMMIT_DIGITS);
        String commit = revision.isEmpty() ? "unknown" : revision;
        Path folder = folder(root, began, commit);
        List<BenchmarkResult> results = new ArrayList<>();
        boolean failed = false;
        BenchReport result = null;
        for (Benchmark row : rows) {
            failed |= !measure(root, row, folder, results);
            // Write after each row, so that a later failure loses nothing.
            result =
                    new BenchReport(
                            BenchReport.FORMAT,
                            began.toString(),
                            commit,
                            MachineFacts.here(),
                            results);
            ResultFile.write(folder, result);
        }
        System.out.println();
        System.out.print(MarkdownPage.table(Objects.requireNonNull(result)));
        System.out.printf("%nMeasured on %s.%n", MachineFacts.here());
        System.out.println("Results are in " + root.relativize(folder));
        return failed ? 1 : 0;
    }

    /** Measures a benchmark and adds its result to the list; returns false if it failed. */
    private boolean measure(Path root, Benchmark row, Path folder, List<BenchmarkResult> results) {
        String name = row.declaration().name();
        System.out.println(name);
        Duration warmUp = Duration.ofSeconds(warmUpSeconds);
        try (BenchmarkRun trial =
                new BenchmarkRun(root, row.declaration(), rounds, warmUp, observer(folder, name))) {
            boolean succeeded = measure(row, trial);
            results.add(trial.result());
            return succeeded;
        }
    }

    private static boolean measure(Benchmark row, BenchmarkRun trial) {
        try {
            row.measure(trial);
            trial.figures().markMissing("the row did not measure it");
            return true;
        } catch (MissingToolException e) {
            System.out.println("  not measured: " + e.reason());
            trial.figures().markMissing(e.reason());
            return true;
        } catch (Exception e) {
            System.err.println("  failed: " + e);
            trial.figures().markMissing("the row failed: " + e.getMessage());
            return false;
        }
    }

    private BenchmarkRun.Observer observer(Path folder, String row) {
        return profile ? pids -> Profiler.start(pids, folder, row) : _ -> () -> {};
    }

    private static Path folder(Path root, Instant began, String commit) {
        String time = began.toString().replace(":", "").replace("-", "");
        return root.resolve("perf/results").resolve(time + "-" + commit);
    }
}
