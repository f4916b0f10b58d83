package com.rechain.dao.perf.bench.trial;

import com.rechain.dao.perf.bench.result.BenchmarkResult;
import com.rechain.dao.perf.bench.result.Figure;
import com.rechain.dao.perf.load.LoadResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** Collects the figures of a benchmark from all its rounds. */
public final class FigureCollector {
    private final BenchmarkDeclaration declaration;
    private final Map<String, Series> series = new LinkedHashMap<>();
    private final Set<String> notes = new LinkedHashSet<>();

    FigureCollector(BenchmarkDeclaration declaration) {
        this.declaration = declaration;
        declaration.targets().forEach(target -> series.put(target.name(), new Series()));
    }

    private static final class Series {
        private final List<Double> rounds = new ArrayList<>();
        private final List<Double> peers = new ArrayList<>();
        private final List<Double> cpu = new ArrayList<>();
        private final List<Double> generator = new ArrayList<>();
        private final Set<String> reasons = new TreeSet<>();
    }

    public void add(Target target, double figure) {
        of(target).rounds.add(figure);
    }

    /** Adds the figure of a round, and the peer's figure of the same round. */
    public void add(Target target, double figure, double peer) {
        add(target, figure);
        of(target).peers.add(peer);
    }

    /** Adds a round's figure for our side and, unless it is null, for the peer. */
    public <T> void add(Target target, T ours, @Nullable T peer, ToDoubleFunction<T> figure) {
        add(target, figure.applyAsDouble(ours));
        if (peer != null) {
            of(target).peers.add(figure.applyAsDouble(peer));
        }
    }

    /** Adds the same figure of two loads, if both are valid (see {@link #checkValid}). */
    public void compare(
            Target target,
            MeasuredLoad ours,
            MeasuredLoad peer,
            ToDoubleFunction<MeasuredLoad> figure) {
        if (checkValid(target, ours) && checkValid(target, peer)) {
            add(target, ours, peer, figure);
        }
    }

    /** Adds p50, p99 and the CPU cost of a load, if both it and the peer's load are valid. */
    public void addLatency(Target p50, Target p99, MeasuredLoad ours, @Nullable MeasuredLoad peer) {
        if (checkValid(p99, ours) && (peer == null || checkValid(p99, peer))) {
            add(p50, ours, peer, load -> load.millis(50));
            add(p99, ours, peer, load -> load.millis(99));
            addCost(p99, ours);
        }
    }

    /**
     * Returns whether a load is valid: sent at the intended rate and without failures. If it is
     * not, marks {@code target} as not measured.
     */
    public boolean checkValid(Target target, MeasuredLoad load) {
        LoadResult result = load.result();
        if (!result.counts()) {
            markMissing(
                    target,
                    String.format(
                            Locale.ROOT,
                            "only %.1f %% of the intended rate was sent",
                            100 * result.sentRate() / result.intendedRate()));
        } else if (result.failed() > 0) {
            markMissing(
                    target,
                    "%d of %d requests failed: %s"
                            .formatted(result.failed(), result.sent(), result.statuses()));
        }
        return result.counts() && result.failed() == 0;
    }

    /** Adds the CPU time of the platform and of the generator per request. */
    public void addCost(Target target, MeasuredLoad loaded) {
        of(target).cpu.add(loaded.cpuMicros());
        of(target).generator.add(loaded.result().generatorMicros());
    }

    /** Marks a figure as not measured, even if some rounds have it. */
    public void markMissing(Target target, String reason) {
        of(target).reasons.add(reason);
    }

    /** Marks all figures without a round as not measured. */
    public void markMissing(String reason) {
        for (Series one : series.values()) {
            if (one.rounds.isEmpty() && one.reasons.isEmpty()) {
                one.reasons.add(reason);
            }
        }
    }

    public void note(String note) {
        notes.add(note);
    }

    BenchmarkResult result() {
        List<Figure> figures = declaration.targets().stream().map(this::figure).toList();
        return new BenchmarkResult(
                declaration.name(),
                declaration.what(),
                declaration.peer(),
                declaration.how(),
                figures,
                List.copyOf(notes));
    }

    private Figure figure(Target target) {
        Series found = of(target);
        // If the peer failed in a round, there is no comparison.
        boolean paired = found.peers.size() == found.rounds.size();
        return new Figure(
                target.name(),
                target.unit(),
                target.goal(),
                target.ratioGoal(),
                found.rounds,
                paired ? found.peers : List.of(),
                found.cpu,
                found.generator,
                String.join("; ", found.reasons));
    }

    private Series of(Target target) {
        Series found = series.get(target.name());
        if (found == null) {
            throw new IllegalArgumentException(
                    declaration.name() + " did not declare " + target.name());
        }
        return found;
    }
}
