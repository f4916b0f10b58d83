package com.rechain.dao.tally.rules;

import com.rechain.dao.tally.json.ObjectReader;
import com.rechain.dao.tally.rules.Method.Approving;
import com.rechain.dao.tally.rules.Method.Budget;
import com.rechain.dao.tally.rules.Method.Level;
import com.rechain.dao.tally.rules.Method.Misfit;
import com.rechain.dao.tally.rules.Method.Roots;
import com.rechain.dao.tally.rules.Method.Scoring;
import com.rechain.dao.tally.rules.Method.TieBreak;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Reads a voting system's settings ({@link Method}) from JSON; empty after a fault. */
final class MethodReader {

    private static final int MAX_APPROVALS = 500;

    private MethodReader() {}

    static Optional<Method> read(SystemName system, ObjectReader reader) {
        return switch (system) {
            case BASIC, OPTIMISTIC, SINGLE_CHOICE, WEIGHTED -> Optional.empty();
            case APPROVAL ->
                    reader.has("seats")
                            ? electing(reader)
                            : reader.only("none").flag("none").map(Approving::new);
            case QUADRATIC -> reader.only("normalised").flag("normalised").map(Roots::new);
            case SCORE -> reader.only("most").whole("most", 1, Scoring.LIMIT).map(Scoring::new);
            case BORDA -> RankedMethodReader.positions(reader);
            case RANKED_CHOICE -> RunoffMethodReader.runoff(reader);
            case STV -> RunoffMethodReader.seats(reader);
            case BUDGET -> budget(reader);
            case COPELAND -> RankedMethodReader.duels(reader);
            case SCHULZE -> RankedMethodReader.paths(reader);
        };
    }

    private static Optional<Method> electing(ObjectReader reader) {
        reader.only("none", "mostApprovals", "seats", "shuffled", "secondRound");
        Optional<Boolean> none = reader.flag("none");
        Optional<Long> seats = reader.whole("seats", 1, MAX_APPROVALS);
        Optional<Long> most =
                reader.has("mostApprovals")
                        ? reader.whole("mostApprovals", 1, MAX_APPROVALS)
                        : seats;
        boolean shuffled = reader.has("shuffled") && reader.flag("shuffled").orElse(false);
        if (reader.has("secondRound")) {
            // Only validated here: ProvisionsReader stores the value.
            reader.flag("secondRound");
        }
        return buildIfFaultless(
                reader,
                () ->
                        new Method.Electing(
                                none.get(),
                                most.get().intValue(),
                                seats.get().intValue(),
                                shuffled));
    }

    private static Optional<Method> budget(ObjectReader reader) {
        reader.only("budget", "costs", "mostApprovals", "misfit", "tieBreak", "seed");
        Optional<BigInteger> budget = reader.decimal("budget");
        List<BigInteger> costs = reader.decimals("costs");
        Optional<Long> most = reader.whole("mostApprovals", 0, MAX_APPROVALS);
        Optional<Misfit> misfit = reader.coded("misfit", Misfit.class);
        Optional<Level> level = level(reader);
        if (level.filter(one -> one.tieBreak() == TieBreak.EARLIER_ROUNDS).isPresent()) {
            reader.fault(
                    "tieBreak",
                    "rounds-of-system",
                    "This voting system has no rounds. Use LISTED, REVERSED or SEEDED.");
        }
        return buildIfFaultless(
                reader,
                () ->
                        new Budget(
                                budget.get(),
                                costs,
                                most.get().intValue(),
                                misfit.get(),
                                level.get()));
    }

    /** Reads how ties are broken: {@code tieBreak} and, for a draw, its {@code seed}. */
    static Optional<Level> level(ObjectReader reader) {
        Optional<TieBreak> tieBreakRule = reader.coded("tieBreak", TieBreak.class);
        if (tieBreakRule.equals(Optional.of(TieBreak.SEEDED))) {
            return Seeds.read("seed", reader).map(seed -> new Level(TieBreak.SEEDED, seed));
        }
        if (reader.has("seed")) {
            reader.fault(
                    "seed",
                    "seed-without-draw",
                    "A seed is used only with tieBreak SEEDED. Leave this field out.");
        }
        return tieBreakRule.map(tieBreak -> new Level(tieBreak, null));
    }

    // Builds the method unless the reader has a fault, so all fields are then present.
    static Optional<Method> buildIfFaultless(ObjectReader reader, Supplier<Method> method) {
        return reader.isFaultless() ? Optional.of(method.get()) : Optional.empty();
    }
}
