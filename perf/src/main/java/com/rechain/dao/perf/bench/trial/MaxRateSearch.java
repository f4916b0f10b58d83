package com.rechain.dao.perf.bench.trial;

import com.rechain.dao.perf.load.PlannedRequest;
import java.net.URI;
import java.time.Duration;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Finds the highest rate that a target sustains ("holds"): raises the rate until requests fail,
 * fall behind or take too long. The first round starts low and takes large steps; later rounds
 * start near the last result.
 */
public final class MaxRateSearch {
    private static final double LARGE_STEP = 1.5;
    private static final double STEP = 1.12;
    private static final Duration LOAD_TIME = Duration.ofSeconds(4);
    private static final int MAX_STEPS = 16;

    private final BenchmarkRun trial;
    private final String name;
    private final URI target;
    private final double limitMillis;
    private final LongFunction<PlannedRequest> plan;
    private final Search search;

    private LongConsumer preparation = _ -> {};
    private long sent;
    private @Nullable MeasuredLoad best;

    /**
     * @param first the first rate, which the target should hold
     * @param limitMillis highest 99th percentile of the latency for a rate that is held
     */
    public MaxRateSearch(
            BenchmarkRun trial,
            String name,
            URI target,
            double first,
            double limitMillis,
            LongFunction<PlannedRequest> plan) {
        this.trial = trial;
        this.name = name;
        this.target = target;
        this.limitMillis = limitMillis;
        this.plan = plan;
        search = new Search(first);
    }

    /** Calls {@code prepare} before each load with the maximum number of its requests. */
    public MaxRateSearch preparedBy(LongConsumer prepare) {
        preparation = prepare;
        return this;
    }

    /**
     * Runs the search once and returns the highest rate held; 0 if none was. Request numbers
     * continue from earlier rounds.
     */
    public double findHighestRate() {
        best = null;
        return search.findHighestRate(this::holds);
    }

    /** Adds the cost of a request at the highest rate held in the last round. */
    public void addCost(FigureTarget held) {
        MeasuredLoad load = best;
        if (load != null) {
            trial.figures().addCost(held, load);
            trial.figures().note("CPU µs/request when held: " + load.breakdown());
        }
    }

    private boolean holds(double rate) {
        preparation.accept((long) (rate * LOAD_TIME.toSeconds()) + 1);
        long offset = sent;
        MeasuredLoad loaded =
                trial.load(name, target, rate, LOAD_TIME, n -> plan.apply(offset + n));
        sent += loaded.result().sent();
        boolean holds =
                loaded.result().heldRate() && loaded.result().percentileMillis(99) <= limitMillis;
        if (holds) {
            best = loaded;
        }
        return holds;
    }

    /** Tests whether a rate is held. */
    @FunctionalInterface
    interface RateTest {
        boolean holds(double rate);
    }

    /** Chooses the rates to test. */
    static final class Search {
        private double from;
        private boolean firstRound = true;

        Search(double first) {
            from = first;
        }

        double findHighestRate(RateTest test) {
            double held = firstRound ? largeSteps(test) : 0;
            double rate = held == 0 ? from : held * STEP;
            firstRound = false;
            for (int i = 0; i < MAX_STEPS; i++) {
                boolean holds = holdsInOneOfTwoTests(test, rate);
                if (!holds && held > 0) {
                    break;
                }
                held = holds ? rate : held;
                rate = holds ? rate * STEP : rate / (STEP * STEP);
            }
            from = held == 0 ? from / 2 : held / STEP;
            return held;
        }

        /** Tests a rate a second time if it fails, because the machine may have paused. */
        private static boolean holdsInOneOfTwoTests(RateTest test, double rate) {
            for (int i = 0; i < 2; i++) {
                if (test.holds(rate)) {
                    return true;
                }
            }
            return false;
        }

        private double largeSteps(RateTest test) {
            double held = 0;
            double rate = from;
            while (test.holds(rate)) {
                held = rate;
                rate *= LARGE_STEP;
            }
            return held;
        }
    }
}
