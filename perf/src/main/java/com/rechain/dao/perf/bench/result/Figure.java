package com.rechain.dao.perf.bench.result;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.rechain.dao.perf.model.Median;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A figure of a benchmark in all rounds, with the peer's figures from the same rounds.
 *
 * @param goal limit for the figure, if there is one
 * @param ratioGoal limit for the figure divided by the peer's, if there is one
 * @param rounds the figure of each round
 * @param peerRounds the peer's figures in the same order; empty without a peer
 * @param cpuMicros CPU time of the platform per request, for rounds that measured it
 * @param generatorMicros CPU time of the load generator per request
 * @param reason why the figure is missing; empty if it is not
 */
public record Figure(
        String name,
        String unit,
        @Nullable Bound goal,
        @Nullable Bound ratioGoal,
        List<Double> rounds,
        List<Double> peerRounds,
        List<Double> cpuMicros,
        List<Double> generatorMicros,
        String reason) {
    /** Names of figures where higher is better, although they have no goal and are not rates. */
    private static final Set<String> RISING = Set.of("reads that met a cache");

    public Figure {
        rounds = List.copyOf(rounds);
        peerRounds = List.copyOf(peerRounds);
        cpuMicros = List.copyOf(cpuMicros);
        generatorMicros = List.copyOf(generatorMicros);
        if (!peerRounds.isEmpty() && peerRounds.size() != rounds.size()) {
            throw new IllegalArgumentException(
                    name + " needs as many rounds of the peer as of its own");
        }
    }

    /** The median of the rounds; empty if nothing was measured. */
    @JsonIgnore
    public OptionalDouble median() {
        return median(rounds);
    }

    @JsonIgnore
    public OptionalDouble peerMedian() {
        return median(peerRounds);
    }

    /** The ratio to the peer in each round. Other load on the machine affects both alike. */
    @JsonIgnore
    public List<Double> ratios() {
        List<Double> ratios = new ArrayList<>();
        for (int i = 0; i < peerRounds.size(); i++) {
            ratios.add(rounds.get(i) / peerRounds.get(i));
        }
        return ratios;
    }

    @JsonIgnore
    public OptionalDouble ratio() {
        return median(ratios());
    }

    @JsonIgnore
    public Optional<Spread> spread() {
        return Spread.of(rounds);
    }

    @JsonIgnore
    public GoalVerdict verdict() {
        boolean ratioIsMissing = ratioGoal != null && peerRounds.isEmpty();
        if (!reason.isEmpty() || rounds.isEmpty() || (ratioIsMissing && goal == null)) {
            return GoalVerdict.NOT_MEASURED;
        }
        if (goal == null && ratioGoal == null) {
            return GoalVerdict.SHOWN;
        }
        boolean met = holds(goal, median()) && (ratioIsMissing || holds(ratioGoal, ratio()));
        return met ? GoalVerdict.MET : GoalVerdict.MISSED;
    }

    /** Derived from the goal. Without a goal, higher is better for rates and {@link #RISING}. */
    boolean moreIsBetter() {
        Bound bound = goal == null ? ratioGoal : goal;
        return bound == null
                ? unit.endsWith("/s") || RISING.contains(name)
                : !bound.smallerIsBetter();
    }

    static OptionalDouble median(List<Double> figures) {
        return figures.isEmpty() ? OptionalDouble.empty() : OptionalDouble.of(Median.of(figures));
    }

    private static boolean holds(@Nullable Bound bound, OptionalDouble figure) {
        return bound == null || (figure.isPresent() && bound.holds(figure.getAsDouble()));
    }
}
