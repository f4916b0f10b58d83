package com.rechain.dao.perf.bench.result;

import com.rechain.dao.perf.compare.ComparedFigure;
import com.rechain.dao.perf.compare.Comparison;
import com.rechain.dao.perf.compare.Difference;
import com.rechain.dao.perf.measure.MachineFacts;
import com.rechain.dao.perf.model.Median;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The results of one call of {@code ./dao bench}.
 *
 * @param format version of the file format; others cannot be read
 * @param at start time, ISO 8601
 * @param commit measured commit, with a plus sign if files had been changed
 */
public record BenchReport(
        int format, String at, String commit, MachineFacts machine, List<BenchmarkResult> rows) {
    public static final int FORMAT = 1;

    public BenchReport {
        rows = List.copyOf(rows);
    }

    public Map<ComparedFigure, Double> medians() {
        Map<ComparedFigure, Double> medians = new HashMap<>();
        measured()
                .forEach((title, figure) ->
                        medians.put(
                                new ComparedFigure(title, figure.unit(), figure.moreIsBetter()),
                                Median.of(figure.rounds())));
        return medians;
    }

    /**
     * Compares the figures that both results have. Where both have a peer, it compares the ratios
     * to the peer, which hardly depend on other load on the machine.
     */
    public Comparison comparedWith(BenchReport base) {
        Map<String, Figure> earlier = base.measured();
        List<Difference> lines = new ArrayList<>();
        measured()
                .forEach((title, after) -> {
                    Figure before = earlier.get(title);
                    if (before != null) {
                        lines.add(difference(title, before, after));
                    }
                });
        return new Comparison(lines);
    }

    private static Difference difference(String title, Figure before, Figure after) {
        boolean byPeer = !before.peerRounds().isEmpty() && !after.peerRounds().isEmpty();
        return Difference.ofRounds(
                new ComparedFigure(
                        title, byPeer ? "ratio to peer" : after.unit(), after.moreIsBetter()),
                byPeer ? before.ratios() : before.rounds(),
                byPeer ? after.ratios() : after.rounds());
    }

    private Map<String, Figure> measured() {
        Map<String, Figure> all = new LinkedHashMap<>();
        for (BenchmarkResult row : rows) {
            row.figures().forEach(figure -> all.put(row.name() + ", " + figure.name(), figure));
        }
        all.values().removeIf(figure -> figure.rounds().isEmpty());
        return all;
    }
}
