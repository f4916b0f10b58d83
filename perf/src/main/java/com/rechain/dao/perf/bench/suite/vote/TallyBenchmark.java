package com.rechain.dao.perf.bench.suite.vote;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.perf.bench.trial.Benchmark;
import com.rechain.dao.perf.bench.trial.BenchmarkDeclaration;
import com.rechain.dao.perf.bench.trial.BenchmarkRun;
import com.rechain.dao.perf.bench.trial.FigureTarget;
import com.rechain.dao.perf.text.Table;
import com.rechain.dao.tally.ballot.BallotCheck;
import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.tally.outcome.Eligible;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.tally.system.VotingSystem;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Measures counting and deciding in every voting system, with a thousand to a million random
 * ballots on six options: the time to check and count ballots, the time to decide the result, and
 * the memory of the tally.
 */
public final class TallyBenchmark implements Benchmark {
    private static final int[] SIZES = {1_000, 10_000, 100_000, 1_000_000};
    private static final int LARGEST = SIZES[SIZES.length - 1];
    private static final int DRAWN = 20_000;
    private static final Eligible ELIGIBLE = new Eligible(BigInteger.TEN.pow(12), 1_000_000_000);

    private record Run(double seconds, double decided, long patterns, long megabytes) {
        Run best(Run other) {
            return new Run(
                    Math.min(seconds, other.seconds),
                    Math.min(decided, other.decided),
                    patterns,
                    Math.min(megabytes, other.megabytes));
        }
    }

    private record Case(SystemName system, int size) {}

    @Override
    public BenchmarkDeclaration declaration() {
        List<FigureTarget> targets =
                Stream.of(SystemName.values())
                        .flatMap(system -> Stream.of(counting(system), deciding(system)))
                        .toList();
        return new BenchmarkDeclaration(
                "tally",
                "Counting and deciding a million ballots in every voting system, without services.",
                "",
                "One thread; random ballots on six options from a fixed seed, after a warm-up run.",
                targets);
    }

    @Override
    public void measure(BenchmarkRun trial) throws Exception {
        Map<Case, Run> best = new LinkedHashMap<>();
        for (SystemName system : SystemName.values()) {
            run(system, SIZES[1]);
        }
        trial.runRounds(_ -> {
            for (SystemName system : SystemName.values()) {
                for (int size : SIZES) {
                    Run run = run(system, size);
                    best.merge(new Case(system, size), run, Run::best);
                    if (size == LARGEST) {
                        trial.figures().add(counting(system), size / run.seconds() / 1_000);
                        trial.figures().add(deciding(system), run.decided() * 1_000);
                    }
                }
            }
        });
        System.out.println();
        System.out.println(table(best));
    }

    private static FigureTarget counting(SystemName system) {
        return FigureTarget.of("counted, " + system.code(), "thousand/s");
    }

    private static FigureTarget deciding(SystemName system) {
        return FigureTarget.of("decided, " + system.code(), "ms");
    }

    private static Table table(Map<Case, Run> best) {
        Table table =
                new Table(
                        "system",
                        "ballots",
                        "different",
                        "ballots/s, thousand",
                        "decide, ms",
                        "tally, MB");
        best.forEach((what, run) ->
                table.row(
                        what.system().code(),
                        what.size(),
                        run.patterns(),
                        what.size() / run.seconds() / 1_000,
                        run.decided() * 1_000,
                        run.megabytes()));
        return table;
    }

    private static Run run(SystemName name, int size) {
        VotingSystem system = VotingSystem.of(name);
        RandomBallots drawn = RandomBallots.of(name, Math.min(size, DRAWN));
        List<JsonNode> choices = drawn.choices();
        Rules rules = drawn.rules();
        int options = drawn.options();
        long before = usedHeapAfterGc();
        long start = System.nanoTime();
        Tally tally = system.emptyTally(options);
        for (int i = 0; i < size; i++) {
            if (system.check(choices.get(i % choices.size()), options, rules)
                    instanceof BallotCheck.Valid(var choice)) {
                tally.add(choice, BigInteger.valueOf(1 + i % 1_000));
            }
        }
        double counted = (System.nanoTime() - start) / 1e9;
        long held = usedHeapAfterGc() - before;
        long begin = System.nanoTime();
        system.decide(tally, options, rules, ELIGIBLE);
        double decided = (System.nanoTime() - begin) / 1e9;
        return new Run(counted, decided, tally.counters().size(), Math.max(0, held) / 1_000_000);
    }

    private static long usedHeapAfterGc() {
        System.gc();
        Runtime runtime = Runtime.getRuntime();
        return runtime.totalMemory() - runtime.freeMemory();
    }
}
