package com.rechain.dao.perf.bench.trial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rechain.dao.perf.bench.result.Figure;
import com.rechain.dao.perf.bench.result.GoalVerdict;
import com.rechain.dao.perf.load.LoadResult;
import com.rechain.dao.perf.load.ResponseStatistics;
import com.rechain.dao.perf.load.SampleLoadResults;
import com.rechain.dao.perf.measure.CpuTime;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FigureCollectorTest {
    private static final FigureTarget RATE =
            FigureTarget.of("rate", "/s").atLeast(10).ratioAtLeast(0.5);
    private static final FigureTarget OTHER = FigureTarget.of("other", "ms").atMost(1);

    private final FigureCollector figures =
            new FigureCollector(BenchmarkDeclaration.of("row", "what", "peer", "how", RATE, OTHER));

    @Test
    void figuresHaveTheOrderOfTheDeclaration() {
        figures.add(OTHER, 0.5);
        figures.add(RATE, 10, 20);

        assertThat(figures.result().figures())
                .extracting(Figure::name)
                .containsExactly("rate", "other");
        assertThat(figures.result().figures())
                .extracting(Figure::verdict)
                .containsOnly(GoalVerdict.MET);
    }

    @Test
    void withoutThePeerInEveryRoundThereIsNoRatio() {
        figures.add(RATE, 10, 20);
        figures.add(RATE, 10);

        Figure figure = figures.result().figures().getFirst();

        assertThat(figure.rounds()).hasSize(2);
        assertThat(figure.ratio()).isEmpty();
    }

    @Test
    void measuredFiguresSurviveAFailure() {
        figures.add(RATE, 10, 20);
        figures.markMissing("nginx is not installed");

        assertThat(figures.result().figures())
                .extracting(Figure::verdict)
                .containsExactly(GoalVerdict.MET, GoalVerdict.NOT_MEASURED);
        assertThat(figures.result().figures().getLast().reason()).contains("nginx");
    }

    @Test
    void undeclaredFiguresAreRefused() {
        assertThatThrownBy(() -> figures.add(FigureTarget.of("else", ""), 1))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aLoadWithAFailureGivesAReasonInsteadOfAFigure() {
        CpuTime cpu = new CpuTime(Map.of());
        MeasuredLoad good =
                new MeasuredLoad(
                        SampleLoadResults.answered(1_000, Duration.ofMillis(2)), cpu, 0, 0);
        MeasuredLoad bad =
                new MeasuredLoad(SampleLoadResults.refusedOnce(1_000, Duration.ZERO), cpu, 0, 0);

        figures.addLatency(RATE, OTHER, good, good);
        figures.addLatency(RATE, OTHER, good, bad);
        figures.compare(OTHER, bad, good, MeasuredLoad::busyShare);

        Figure p99 = figures.result().figures().getLast();
        assertThat(p99.rounds()).containsExactly(2.0).isEqualTo(p99.peerRounds());
        assertThat(p99.reason()).startsWith("1 of 1000 requests failed");
    }

    @Test
    void theCostOfPlatformAndGeneratorAreSeparate() {
        LoadResult load =
                new LoadResult(
                        100,
                        100,
                        100,
                        Map.of("", new ResponseStatistics()),
                        Duration.ofSeconds(1),
                        Duration.ofSeconds(1),
                        Duration.ofMillis(1));
        MeasuredLoad loaded =
                new MeasuredLoad(
                        load, new CpuTime(Map.of("a", 2_000_000L, "b", 6_000_000L)), 0.1, 0);

        figures.addCost(RATE, loaded);

        Figure figure = figures.result().figures().getFirst();
        assertThat(figure.cpuMicros()).containsExactly(80.0);
        assertThat(figure.generatorMicros()).containsExactly(10.0);
        assertThat(loaded.breakdown()).isEqualTo("b 60.0, a 20.0");
    }
}
