package com.rechain.dao.perf.bench.result;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.perf.compare.ComparedFigure;
import com.rechain.dao.perf.compare.Comparison;
import com.rechain.dao.perf.compare.Difference;
import com.rechain.dao.perf.compare.Improvement;
import com.rechain.dao.perf.measure.MachineFacts;
import java.util.List;
import org.junit.jupiter.api.Test;

class BenchReportTest {
    private static final List<Double> BASE = List.of(100.0, 104.0, 98.0);

    @Test
    void separateRangesAreBetterOrWorse() {
        assertThat(outcome(BASE, List.of(110.0, 120.0, 115.0), false))
                .isEqualTo(Improvement.IMPROVED);
        assertThat(outcome(BASE, List.of(110.0, 120.0, 115.0), true)).isEqualTo(Improvement.WORSE);
        assertThat(outcome(BASE, List.of(80.0, 90.0, 85.0), true)).isEqualTo(Improvement.IMPROVED);
    }

    @Test
    void overlappingRangesCannotBeTold() {
        assertThat(outcome(BASE, List.of(103.0, 120.0, 115.0), false))
                .isEqualTo(Improvement.CANNOT_TELL);
    }

    @Test
    void tooFewRoundsCannotBeTold() {
        assertThat(outcome(BASE, List.of(200.0, 200.0), false)).isEqualTo(Improvement.CANNOT_TELL);
    }

    @Test
    void smallDifferencesAreIgnored() {
        assertThat(outcome(List.of(100.0, 100.1, 100.2), List.of(101.0, 101.1, 101.2), false))
                .isEqualTo(Improvement.CANNOT_TELL);
    }

    @Test
    void ratiosToThePeerAreComparedWhereBothHaveThem() {
        Figure slowMachine = rate(List.of(50.0, 52.0, 51.0), List.of(100.0, 100.0, 100.0));
        Figure fastMachine = rate(List.of(100.0, 104.0, 102.0), List.of(200.0, 200.0, 200.0));

        Comparison comparison = compare(result(slowMachine), result(fastMachine));

        assertThat(comparison.lines())
                .singleElement()
                .satisfies(line -> {
                    assertThat(line.figure().unit()).isEqualTo("ratio to peer");
                    assertThat(line.ratio()).isEqualTo(1);
                    assertThat(line.verdict()).isEqualTo(Improvement.CANNOT_TELL);
                });
    }

    @Test
    void figuresOfOnlyOneResultAreSkipped() {
        Figure none = rate(List.of(), List.of());

        assertThat(compare(result(none), result(rate(BASE, List.of()))).lines()).isEmpty();
    }

    @Test
    void oneWorseFigureMakesTheResultWorse() {
        Comparison comparison =
                compare(
                        result(rate(BASE, List.of())),
                        result(rate(List.of(50.0, 51.0, 52.0), List.of())));

        assertThat(comparison.verdict()).isEqualTo(Improvement.WORSE);
        assertThat(comparison.table().toString()).contains("worse").contains("votes");
    }

    @Test
    void aLongerTimeIsWorseEvenWithoutAGoal() {
        Figure quick = FigureTest.figure(null, null, List.of(1.0, 2.0, 3.0), List.of());
        Figure slow = FigureTest.figure(null, null, BASE, List.of());

        assertThat(compare(result(quick), result(slow)).verdict()).isEqualTo(Improvement.WORSE);
    }

    private static Comparison compare(BenchReport base, BenchReport candidate) {
        return candidate.comparedWith(base);
    }

    private static Improvement outcome(
            List<Double> base, List<Double> candidate, boolean smallerIsBetter) {
        return Difference.ofRounds(new ComparedFigure("", "", !smallerIsBetter), base, candidate)
                .verdict();
    }

    private static Figure rate(List<Double> rounds, List<Double> peer) {
        return FigureTest.figure(Bound.atLeast(1), null, rounds, peer);
    }

    private static BenchReport result(Figure figure) {
        MachineFacts machine = new MachineFacts(2, "a processor", 24_000, "Linux", "25");
        BenchmarkResult row =
                new BenchmarkResult("votes", "what", "", "how", List.of(figure), List.of());
        return new BenchReport(
                BenchReport.FORMAT, "2026-01-01T00:00:00Z", "abc", machine, List.of(row));
    }
}
