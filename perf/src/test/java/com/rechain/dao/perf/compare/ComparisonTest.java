package com.rechain.dao.perf.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import com.rechain.dao.perf.cli.UsageException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class ComparisonTest {
    private static final int SIMULATIONS = 200;
    private static final int RUNS = 8;
    private static final Instant START = Instant.parse("2026-11-26T12:00:00Z");
    private static final Duration TURN = Duration.ofSeconds(30);

    @Test
    void equalVersionsDifferInAtMostOneOfTwentyComparisons() {
        RandomGenerator random = new SplittableRandom(1);
        int cannotTell = 0;
        for (int i = 0; i < SIMULATIONS; i++) {
            Comparison comparison = Comparison.of(simulated(random, 1.0, 0.08));
            cannotTell += comparison.verdict() == Improvement.CANNOT_TELL ? 1 : 0;
        }

        assertThat(cannotTell).isGreaterThanOrEqualTo(SIMULATIONS * 95 / 100);
    }

    @Test
    void equalVersionsWithOutliersDifferInAtMostOneOfTwentyComparisons() {
        RandomGenerator random = new SplittableRandom(2);
        int cannotTell = 0;
        for (int i = 0; i < SIMULATIONS; i++) {
            RandomGenerator spiky = random;
            Comparison comparison =
                    Comparison.of(
                            pairs(
                                    RUNS,
                                    _ -> noise(spiky, 0.05) * (spiky.nextInt(10) == 0 ? 1.6 : 1),
                                    1));
            cannotTell += comparison.verdict() == Improvement.CANNOT_TELL ? 1 : 0;
        }

        assertThat(cannotTell).isGreaterThanOrEqualTo(SIMULATIONS * 95 / 100);
    }

    @Test
    void aChangeOfTenPercentWithLittleNoiseIsFound() {
        RandomGenerator random = new SplittableRandom(3);
        int found = 0;
        for (int i = 0; i < SIMULATIONS; i++) {
            found +=
                    Comparison.of(simulated(random, 1.1, 0.02)).verdict() == Improvement.WORSE
                            ? 1
                            : 0;
        }

        assertThat(found).isGreaterThanOrEqualTo(SIMULATIONS * 95 / 100);
    }

    @Test
    void shorterTimesAreAnImprovement() {
        Comparison comparison = Comparison.of(simulated(new SplittableRandom(4), 0.8, 0.02));

        assertThat(comparison.verdict()).isEqualTo(Improvement.IMPROVED);
        assertThat(comparison.lines())
                .filteredOn(line -> line.figure().equals(ComparedFigure.P50))
                .singleElement()
                .satisfies(line -> {
                    assertThat(line.interval().ratio()).isCloseTo(0.8, within(0.03));
                    assertThat(line.interval().low()).isLessThan(line.interval().ratio());
                    assertThat(line.interval().high()).isGreaterThan(line.interval().ratio());
                });
    }

    @Test
    void betterInOneFigureAndWorseInAnotherIsWorse() {
        RandomGenerator random = new SplittableRandom(5);
        List<MeasuredRun> base = new ArrayList<>();
        List<MeasuredRun> candidate = new ArrayList<>();
        for (int i = 0; i < RUNS; i++) {
            base.add(run(2 * i, noise(random, 0.01), noise(random, 0.01)));
            candidate.add(run(2 * i + 1, 0.7 * noise(random, 0.01), 1.3 * noise(random, 0.01)));
        }

        assertThat(Comparison.of(RunPairs.of(base, candidate)).verdict())
                .isEqualTo(Improvement.WORSE);
    }

    @Test
    void theSameRunsGiveTheSameIntervals() {
        RunPairs pairs = simulated(new SplittableRandom(6), 1.05, 0.05);

        assertThat(Comparison.of(pairs)).isEqualTo(Comparison.of(pairs));
    }

    @Test
    void fewRunsAreRefused() {
        assertThatThrownBy(() -> pairs(4, _ -> 1.0, 1))
                .isInstanceOf(UsageException.class)
                .hasMessageContaining("At least 5 runs");
    }

    @Test
    void runsThatWereNotInterleavedAreRefused() {
        List<MeasuredRun> base = new ArrayList<>();
        List<MeasuredRun> candidate = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            base.add(run(i, 1, 1));
            candidate.add(run(5 + i, 1, 1));
        }

        assertThatThrownBy(() -> RunPairs.of(base, candidate))
                .isInstanceOf(UsageException.class)
                .hasMessageContaining("not interleaved");
    }

    @Test
    void overlappingRunsAreRefused() {
        List<MeasuredRun> base = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            base.add(run(i, 1, 1));
        }

        assertThatThrownBy(() -> RunPairs.of(base, base))
                .isInstanceOf(UsageException.class)
                .hasMessageContaining("overlapped");
    }

    /** Runs in which the candidate's times are {@code shift} times as long. */
    private static RunPairs simulated(RandomGenerator random, double shift, double noise) {
        return pairs(RUNS, _ -> noise(random, noise), shift);
    }

    private static RunPairs pairs(
            int runs, java.util.function.IntToDoubleFunction level, double shift) {
        List<MeasuredRun> base = new ArrayList<>();
        List<MeasuredRun> candidate = new ArrayList<>();
        for (int i = 0; i < runs; i++) {
            base.add(run(2 * i, level.applyAsDouble(i), level.applyAsDouble(i)));
            candidate.add(
                    run(2 * i + 1, shift * level.applyAsDouble(i), shift * level.applyAsDouble(i)));
        }
        return RunPairs.of(base, candidate);
    }

    private static MeasuredRun run(int turn, double time, double cpu) {
        Instant startedAt = START.plus(TURN.multipliedBy(turn));
        Map<ComparedFigure, Double> figures = new HashMap<>();
        figures.put(ComparedFigure.THROUGHPUT, 1_000 / time);
        figures.put(ComparedFigure.P50, 5 * time);
        figures.put(ComparedFigure.P99, 20 * time);
        figures.put(ComparedFigure.CPU, 200 * cpu);
        return new MeasuredRun(startedAt, startedAt.plus(TURN), figures);
    }

    private static double noise(RandomGenerator random, double deviation) {
        return Math.exp(random.nextGaussian() * deviation);
    }
}
