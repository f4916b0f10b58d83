package com.rechain.dao.perf.verify;

import com.rechain.dao.perf.cli.PerfCommand;
import com.rechain.dao.perf.compare.Bootstrap;
import com.rechain.dao.perf.compare.Comparison;
import com.rechain.dao.perf.compare.Improvement;
import com.rechain.dao.perf.compare.RunPairs;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * {@code ./dao perf verify BASE CANDIDATE}: compares two folders of interleaved runs. Exits with 0
 * if the candidate is better, with 1 if it is worse, and with 3 if there is no clear difference.
 */
@Command(
        name = "verify",
        description =
                "Compares two folders of runs. Exits with 0 improved, 1 worse, 3 cannot tell.")
public final class VerifyCommand implements PerfCommand {

    @Parameters(index = "0", paramLabel = "BASE")
    private Path base = Path.of("");

    @Parameters(index = "1", paramLabel = "CANDIDATE")
    private Path candidate = Path.of("");

    @Override
    public int run(Path root) throws IOException {
        RunPairs pairs = RunPairs.of(RunSet.read(base), RunSet.read(candidate));
        Comparison comparison = Comparison.of(pairs);
        String answer =
                comparison.verdict() == Improvement.IMPROVED
                        ? "improved"
                        : comparison.verdict().text();
        System.out.printf(
                "%s%s, by %d pairs of runs and %,d resamples%n",
                comparison.table(), answer, pairs.count(), Bootstrap.RESAMPLES);
        return comparison.verdict().exitCode();
    }
}
