package com.rechain.dao.e2e.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.e2e.simulation.act.Act;
import com.rechain.dao.e2e.simulation.act.Step;
import com.rechain.dao.e2e.simulation.model.Name;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ShrinkerTest {
    private static final List<Integer> STEPS = IntStream.range(0, 100).boxed().toList();

    @Test
    void itLeavesOnlyTheStepsThatTheFailureNeeds() {
        for (int atOnce : List.of(1, 4)) {
            Shrinker<Integer> shrinker =
                    new Shrinker<>(steps -> failsWith(steps, List.of(7, 8, 51, 93)), atOnce);

            assertThat(shrinker.shrink(STEPS, Instant.MAX)).containsExactly(7, 8, 51, 93);
        }
    }

    @Test
    void aFailureWithoutAnyStepShrinksToNothing() {
        assertThat(new Shrinker<Integer>(Optional::of, 1).shrink(STEPS, Instant.MAX)).isEmpty();
    }

    @Test
    void aFailureThatDoesNotComeAgainKeepsItsSteps() {
        assertThat(new Shrinker<Integer>(_ -> Optional.empty(), 4).shrink(STEPS, Instant.MAX))
                .isEqualTo(STEPS);
    }

    @Test
    void noTrialBeginsAfterTheDeadline() {
        AtomicInteger trials = new AtomicInteger();
        Shrinker<Integer> shrinker =
                new Shrinker<>(
                        steps -> Optional.of(steps).filter(_ -> trials.incrementAndGet() > 0), 1);

        assertThat(shrinker.shrink(STEPS, Instant.now().minusSeconds(1))).isEqualTo(STEPS);
        assertThat(trials).hasValue(0);
    }

    @Test
    void printedStepsAreReadAgain() {
        List<Step> steps =
                List.of(
                        Step.of(Name.ANA, Act.COME),
                        new Step(Name.SAM, Act.ENTER_PROXY, Name.BO, 3, true, true));

        assertThat(Step.textOf(steps)).isEqualTo("ANA COME, & SAM ENTER_PROXY BO 3 !");
        assertThat(Step.listOf(Step.textOf(steps))).isEqualTo(steps);
    }

    private static Optional<List<Integer>> failsWith(List<Integer> steps, List<Integer> needed) {
        return steps.containsAll(needed)
                ? Optional.of(steps.subList(0, steps.indexOf(needed.getLast()) + 1))
                : Optional.empty();
    }
}
