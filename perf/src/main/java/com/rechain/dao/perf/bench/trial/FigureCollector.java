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

    public void add(FigureTarget target, double figure) {
        seriesOf(target).rounds.add(figure);
    }

    /** Adds the figure of a round, and the peer's figure of the same round. */
    public void add(FigureTarget target, double figure, double peer) {
        add(target, figure);
        seriesOf(target).peers.add(peer);
    }

    /** Adds a round's figure for our side and, unless it is null, for the peer. */
    public <T> void add(FigureTarget target, T ours, @Nullable T peer, ToDoubleFunction<T> figure) {
        add(target, figure.applyAsDouble(ours));
        if (peer != null) {
            seriesOf(target).peers.add(figure.applyAsDouble(peer));
        }
    }

    /** Adds the same figure of two loads, if both are valid (see {@link #checkValid}). */
    public void compare(
            FigureTarget target,
            MeasuredLoad ours,
            MeasuredLoad peer,
            ToDoubleFunction<MeasuredLoad> figure) {
        if (checkValid(target, ours) && checkValid(target, peer)) {
            add(target, ours, peer, figure);
        }
    }

    /** Adds p50, p99 and the CPU cost of a load, if both it and the peer's load are valid. */
    public void addLatency(
            FigureTarget p50, FigureTarget p99, MeasuredLoad ours, @Nullable MeasuredLoad peer) {
        if (checkValid(p99, ours) && (peer == null || checkValid(p99, peer))) {
            add(p50, ours, peer, load -> load.percentileMillis(50));
            add(p99, ours, peer, load -> load.percentileMillis(99));
            addCost(p99, ours);
        }
    }

    /**
     * Returns whether a load is valid: sent at the intended rate and without failures. If it is
     * not, marks {@code target} as not measured.
     */
    public boolean checkValid(FigureTarget target, MeasuredLoad load) {
        LoadResult result = load.result();
        if (!result.wasSentAsPlanned()) {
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
        return result.wasSentAsPlanned() && result.failed() == 0;
    }

    /** Adds the CPU time of the platform and of the generator per request. */
    public void addCost(FigureTarget target, MeasuredLoad loaded) {
        seriesOf(target).cpu.add(loaded.cpuMicros());
        seriesOf(target).generator.add(loaded.result().generatorMicros());
    }

    /** Marks a figure as not measured, even if some rounds have it. */
    public void markMissing(FigureTarget target, String reason) {
        seriesOf(target).reasons.add(reason);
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
                declaration.description(),
                declaration.peer(),
                declaration.method(),
                figures,
                List.copyOf(notes));
    }

    private Figure figure(FigureTarget target) {
        Series found = seriesOf(target);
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

    private Series seriesOf(FigureTarget target) {
        Series found = series.get(target.name());
        if (found == null) {
            throw new IllegalArgumentException(
                    declaration.name() + " did not declare " + target.name());
        }
        return found;
    }
}
