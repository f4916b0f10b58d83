package com.rechain.dao.perf.compare;

import com.rechain.dao.perf.cli.UsageException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Pairs runs of base and candidate in chronological order, so that drift of the machine affects
 * both equally. Refuses runs that were not interleaved.
 */
public record RunPairs(List<MeasuredRun> base, List<MeasuredRun> candidate) {
    /** With fewer pairs, intervals are meaningless. */
    static final int MIN_PAIRS = 5;

    /** The most runs of one side in a row; 2 allows the mirrored order A B B A. */
    private static final int MAX_CONSECUTIVE = 2;

    private record LabelledRun(MeasuredRun run, boolean isBase) {
        Instant startedAt() {
            return run.startedAt();
        }
    }

    /**
     * Pairs the runs by time.
     *
     * @throws UsageException when there are too few, or when they overlapped or were not
     *     interleaved
     */
    public static RunPairs of(List<MeasuredRun> base, List<MeasuredRun> candidate) {
        int count = Math.min(base.size(), candidate.size());
        if (count < MIN_PAIRS) {
            throw new UsageException(
                    "At least %d runs of each side are needed; there are %d and %d."
                            .formatted(MIN_PAIRS, base.size(), candidate.size()));
        }
        requireInterleaved(base, candidate);
        return new RunPairs(byTime(base).subList(0, count), byTime(candidate).subList(0, count));
    }

    public int count() {
        return base.size();
    }

    /** The figures that every run has with a positive value. */
    List<ComparedFigure> commonFigures() {
        return base.getFirst().figures().keySet().stream()
                .filter(figure ->
                        Stream.concat(base.stream(), candidate.stream())
                                .allMatch(run -> run.figures().getOrDefault(figure, 0.0) > 0))
                .sorted()
                .toList();
    }

    double[] base(ComparedFigure figure) {
        return values(base, figure);
    }

    double[] candidate(ComparedFigure figure) {
        return values(candidate, figure);
    }

    private static double[] values(List<MeasuredRun> runs, ComparedFigure figure) {
        return runs.stream().mapToDouble(run -> run.figures().getOrDefault(figure, 0.0)).toArray();
    }

    private static List<MeasuredRun> byTime(List<MeasuredRun> runs) {
        return runs.stream().sorted(Comparator.comparing(MeasuredRun::startedAt)).toList();
    }

    private static void requireInterleaved(List<MeasuredRun> base, List<MeasuredRun> candidate) {
        List<LabelledRun> turns = new ArrayList<>();
        base.forEach(run -> turns.add(new LabelledRun(run, true)));
        candidate.forEach(run -> turns.add(new LabelledRun(run, false)));
        turns.sort(Comparator.comparing(LabelledRun::startedAt));
        int consecutive = 0;
        for (int i = 0; i < turns.size(); i++) {
            LabelledRun turn = turns.get(i);
            boolean same = i > 0 && turns.get(i - 1).isBase() == turn.isBase();
            consecutive = same ? consecutive + 1 : 1;
            if (consecutive > MAX_CONSECUTIVE) {
                throw new UsageException(
                        ("The runs were not interleaved: from %s on, %d runs of the %s followed"
                                        + " each other. Run base and candidate in turns.")
                                .formatted(
                                        turn.startedAt(),
                                        consecutive,
                                        turn.isBase() ? "base" : "candidate"));
            }
            if (i > 0 && turns.get(i - 1).run().endedAt().isAfter(turn.startedAt())) {
                throw new UsageException(
                        "Two runs overlapped at %s, so each slowed the other."
                                .formatted(turn.startedAt()));
            }
        }
    }
}
