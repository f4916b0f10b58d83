package com.rechain.dao.perf.bench.result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rechain.dao.perf.text.Numbers;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class FigureTest {
    @Test
    void theFigureIsTheMedianOfTheRounds() {
        Figure figure = figure(Bound.atMost(5), null, List.of(9.0, 1.0, 4.0), List.of());

        assertThat(figure.median()).hasValue(4);
        assertThat(figure.spread()).contains(new Spread(1, 9));
        assertThat(figure.verdict()).isEqualTo(GoalVerdict.MET);
    }

    @Test
    void theRatioIsComputedForEachRound() {
        Figure figure =
                figure(
                        null,
                        Bound.atLeast(0.5),
                        List.of(10.0, 20.0, 90.0),
                        List.of(20.0, 50.0, 100.0));

        assertThat(figure.ratios()).containsExactly(0.5, 0.4, 0.9);
        assertThat(figure.ratio()).hasValue(0.5);
        assertThat(figure.verdict()).isEqualTo(GoalVerdict.MET);
    }

    @Test
    void bothGoalsMustBeMet() {
        List<Double> rounds = List.of(3_000.0);
        Bound goal = Bound.atLeast(3_000);
        Bound ratio = Bound.atLeast(1);

        assertThat(figure(goal, ratio, rounds, List.of(3_000.0)).verdict())
                .isEqualTo(GoalVerdict.MET);
        assertThat(figure(goal, ratio, rounds, List.of(3_001.0)).verdict())
                .isEqualTo(GoalVerdict.MISSED);
        assertThat(figure(Bound.atLeast(3_001), ratio, rounds, List.of(1.0)).verdict())
                .isEqualTo(GoalVerdict.MISSED);
    }

    @Test
    void withoutGoalsThereIsNoVerdict() {
        assertThat(figure(null, null, List.of(1.0), List.of()).verdict())
                .isEqualTo(GoalVerdict.SHOWN);
    }

    @Test
    void withoutRoundsOrWithAReasonItIsNotMeasured() {
        Figure disturbed =
                new Figure(
                        "p99",
                        "ms",
                        Bound.atMost(9),
                        null,
                        List.of(1.0),
                        List.of(),
                        List.of(),
                        List.of(),
                        "only 90.0 % of the intended rate was sent");

        assertThat(disturbed.verdict()).isEqualTo(GoalVerdict.NOT_MEASURED);
        assertThat(figure(Bound.atMost(9), null, List.of(), List.of()).verdict())
                .isEqualTo(GoalVerdict.NOT_MEASURED);
        assertThat(figure(null, Bound.atMost(9), List.of(1.0), List.of()).verdict())
                .isEqualTo(GoalVerdict.NOT_MEASURED);
    }

    @Test
    void thePeerNeedsAsManyRounds() {
        assertThatThrownBy(() -> figure(null, null, List.of(1.0, 2.0), List.of(1.0)))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void numbersHaveThreeSignificantDigits() {
        assertThat(List.of(0.35214, 1.0, 3.14159, 31.4159, 3_141.59))
                .map(Numbers::text)
                .containsExactly("0.352", "1", "3.14", "31.4", "3,142");
    }

    static Figure figure(
            @Nullable Bound goal,
            @Nullable Bound ratioGoal,
            List<Double> rounds,
            List<Double> peerRounds) {
        return new Figure(
                "p99", "ms", goal, ratioGoal, rounds, peerRounds, List.of(), List.of(), "");
    }
}
