package com.rechain.dao.e2e.simulation;

import static org.junit.jupiter.api.Assertions.assertAll;

import com.rechain.dao.e2e.simulation.act.Act;
import com.rechain.dao.e2e.simulation.act.Deed;
import com.rechain.dao.e2e.simulation.act.Patience;
import com.rechain.dao.e2e.simulation.act.Step;
import com.rechain.dao.e2e.simulation.model.Breach;
import com.rechain.dao.e2e.simulation.model.Rule;
import com.rechain.dao.e2e.simulation.model.Setting;
import com.rechain.dao.e2e.support.Platform;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Runs seeds side by side, each in a space of its own. docs/contributing/testing.md has the
 * options. It fills the processors, so it must not run beside tests whose votes end by the clock.
 */
class SimulationIT {
    private static final long FIRST_SEED = Long.getLong("dao.simulation.seed", 1);
    private static final int SEEDS = Integer.getInteger("dao.simulation.seeds", 3);
    private static final int STEPS = Integer.getInteger("dao.simulation.steps", 50);
    private static final int AT_ONCE = Integer.getInteger("dao.simulation.at-once", 6);
    private static final String REPLAY = System.getProperty("dao.simulation.replay", "");
    private static final Duration SHRINKING =
            Duration.ofSeconds(Long.getLong("dao.simulation.shrink", 180));

    /** Each trial that fails waits this long. It counts only if it shows the same breach. */
    private static final Duration TRIAL_PATIENCE = Duration.ofSeconds(12);

    private record Run(long seed, List<Deed> deeds, Optional<Simulation.Failure> failure) {}

    @Test
    void everyRuleHoldsAfterEveryStep() {
        List<Long> seeds =
                LongStream.range(FIRST_SEED, FIRST_SEED + (REPLAY.isEmpty() ? SEEDS : 1))
                        .boxed()
                        .toList();

        // Virtual threads that wait for a class to start the platform would block all carriers.
        Platform.anyone();
        List<Run> runs = SideBySide.map(seeds, AT_ONCE, SimulationIT::run);

        System.out.println(summary(runs));
        Instant deadline = Instant.now().plus(SHRINKING);
        assertAll(
                runs.stream()
                        .map(run ->
                                () ->
                                        run.failure()
                                                .ifPresent(failure ->
                                                        fail(run.seed(), failure, deadline))));
    }

    private static Run run(long seed) {
        Run run =
                run(
                        seed,
                        Patience.USUAL,
                        simulation ->
                                REPLAY.isEmpty()
                                        ? simulation.run(new Chooser(seed, STEPS)::next)
                                        : simulation.replay(Step.listOf(REPLAY)));
        String verdict =
                run.failure()
                        .map(one -> one.breach().getMessage() + "\n" + Step.textOf(one.steps()))
                        .orElse("all rules hold");
        System.out.printf("Seed %d, %d steps: %s%n", seed, run.deeds().size(), verdict);
        return run;
    }

    /** A seed that cannot be set up fails, and leaves the others running. */
    private static Run run(
            long seed, Duration patience, Function<Simulation, Optional<Simulation.Failure>> play) {
        try {
            Simulation simulation = new Simulation(Setting.of(seed), patience);
            Optional<Simulation.Failure> failure = play.apply(simulation);
            return new Run(seed, simulation.deeds(), failure);
        } catch (Breach | IllegalStateException | UncheckedIOException e) {
            Breach breach =
                    new Breach(
                            Rule.AGREEMENT, "a request that prepares a step fails", e.toString());
            return new Run(seed, List.of(), Optional.of(new Simulation.Failure(breach, List.of())));
        }
    }

    private static void fail(long seed, Simulation.Failure failure, Instant deadline) {
        Shrinker<Step> shrinker =
                new Shrinker<>(
                        steps ->
                                run(seed, TRIAL_PATIENCE, simulation -> simulation.replay(steps))
                                        .failure()
                                        .filter(again -> again.breach().isLike(failure.breach()))
                                        .map(Simulation.Failure::steps),
                        AT_ONCE);
        List<Step> shortest = shrinker.shrink(failure.steps(), deadline);
        throw new AssertionError(
                "%s%nSeed %d fails after %d steps. The shortest list found has %d:%n-Ddao.simulation.seed=%d -Ddao.simulation.replay='%s'"
                        .formatted(
                                failure.breach().getMessage(),
                                seed,
                                failure.steps().size(),
                                shortest.size(),
                                seed,
                                Step.textOf(shortest)),
                failure.breach());
    }

    /** Shows an act that is never accepted, and so tests little. */
    private static String summary(List<Run> runs) {
        List<Deed> deeds = runs.stream().flatMap(run -> run.deeds().stream()).toList();
        Map<Act, Long> accepted =
                deeds.stream()
                        .filter(deed -> deed.reply().succeeded())
                        .collect(
                                Collectors.groupingBy(
                                        deed -> deed.step().act(),
                                        TreeMap::new,
                                        Collectors.counting()));
        Map<String, Long> refused =
                deeds.stream()
                        .filter(deed -> !deed.reply().succeeded())
                        .collect(
                                Collectors.groupingBy(
                                        Deed::refusal, TreeMap::new, Collectors.counting()));
        return "%d seeds, %d steps.%nAccepted: %s%nRefused: %s"
                .formatted(runs.size(), deeds.size(), accepted, refused);
    }
}
