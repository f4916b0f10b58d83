package com.rechain.dao.perf.compare;

import com.rechain.dao.perf.cli.UsageException;
import com.rechain.dao.perf.text.Numbers;
import com.rechain.dao.perf.text.Table;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The differences between a base and a candidate. One worse figure makes the candidate worse. */
public record Comparison(List<Difference> lines) {
    /** Compares interleaved runs by the figures that all of them have. */
    public static Comparison of(RunPairs pairs) {
        List<ComparedFigure> all = pairs.commonFigures();
        return new Comparison(
                all.stream()
                        .map(one ->
                                Difference.ofPairs(
                                        one, pairs.base(one), pairs.candidate(one), all.size()))
                        .toList());
    }

    public Improvement verdict() {
        return Stream.of(Improvement.WORSE, Improvement.IMPROVED)
                .filter(verdict -> lines.stream().anyMatch(line -> line.verdict() == verdict))
                .findFirst()
                .orElse(Improvement.CANNOT_TELL);
    }

    /**
     * @throws UsageException when nothing was compared
     */
    public Table table() {
        if (lines.isEmpty()) {
            throw new UsageException("Base and candidate have no figure in common.");
        }
        Table table =
                new Table("figure", "compared", "base", "candidate", "ratio", "95 % interval", "");
        for (Difference line : lines) {
            table.row(
                    line.figure().title(),
                    line.figure().unit(),
                    Numbers.text(line.base()),
                    Numbers.text(line.candidate()),
                    Numbers.text(line.ratio()),
                    Objects.toString(line.interval(), "-"),
                    line.verdict().text());
        }
        return table;
    }
}
