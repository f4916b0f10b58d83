package com.rechain.dao.tally.system;

import com.rechain.dao.tally.ballot.Choice;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.rules.Preset;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.tally.system.RandomVote.Cast;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

/** Creates random votes of every system. */
final class RandomVotes {

    private static final int OPTIONS = 4;
    private static final BigInteger MAX_WEIGHT = BigInteger.TEN.pow(38).subtract(BigInteger.ONE);

    private static final List<String> TIES =
            List.of(
                    "\"ties\":\"DEFEAT\"",
                    "\"ties\":\"STATUS_QUO\"",
                    "\"ties\":\"SEEDED_DRAW\",\"tieSeed\":\"block 7\"");

    /** Optional parts of rules. A system takes only those that make sense for it. */
    private static final List<String> REST =
            List.of(
                    "",
                    ",\"approval\":{\"base\":\"CAST\",\"comparison\":\"GE\",\"numerator\":\"1\",\"denominator\":\"2\"}",
                    ",\"approval\":{\"base\":\"FOR_AGAINST\",\"comparison\":\"GE\",\"numerator\":\"1\",\"denominator\":\"2\"}",
                    ",\"approval\":{\"base\":\"CAST\",\"comparison\":\"GT\",\"numerator\":\"2\",\"denominator\":\"3\"}",
                    ",\"minimumApproval\":{\"comparison\":\"GE\",\"amount\":\"4\"}",
                    ",\"quorum\":{\"base\":\"AGAINST\",\"comparison\":\"GE\",\"amount\":\"3\"}",
                    ",\"quorum\":{\"base\":\"TURNOUT\",\"comparison\":\"GE\",\"amount\":\"2\"}",
                    ",\"defaultOption\":{\"option\":2}",
                    ",\"survey\":true");

    private RandomVotes() {}

    /** Usual rules, and weights of any size. */
    static Arbitrary<RandomVote> any() {
        Arbitrary<BigInteger> weights =
                Arbitraries.oneOf(
                        weights(BigInteger.ONE, BigInteger.TEN),
                        weights(BigInteger.ONE, MAX_WEIGHT));
        return Arbitraries.of(SystemName.values())
                .map(system -> rules(system, methods(system).getFirst(), TIES.getFirst()))
                .flatMap(rules -> votes(rules.orElseThrow(), weights));
    }

    /**
     * Rules of all kinds, presets among them, and weights so small that options are often level.
     */
    static Arbitrary<RandomVote> close() {
        List<Rules> all =
                Stream.concat(
                                Arrays.stream(SystemName.values()).flatMap(RandomVotes::rules),
                                Arrays.stream(Preset.values()).map(Preset::rules))
                        .toList();
        return Arbitraries.of(all)
                .flatMap(rules -> votes(rules, weights(BigInteger.ONE, BigInteger.TWO)));
    }

    private static Stream<Rules> rules(SystemName system) {
        return methods(system).stream()
                .flatMap(method ->
                        TIES.stream()
                                .flatMap(ties ->
                                        REST.stream()
                                                .map(rest -> rules(system, method, ties + rest))))
                .filter(Parsed.Accepted.class::isInstance)
                .map(Parsed::orElseThrow);
    }

    private static Parsed<Rules> rules(SystemName system, String method, String rest) {
        return Rules.parseWithDefaults(
                system, StrictJson.parse("{" + method + rest + "}").orElseThrow());
    }

    private static List<String> methods(SystemName system) {
        String costs = "\"method\":{\"budget\":\"100\",\"costs\":[\"60\",\"50\",\"40\",\"10\"]";
        return switch (system) {
            case STV -> List.of("\"method\":{\"seats\":\"2\"},", "\"method\":{\"seats\":\"1\"},");
            case BUDGET -> List.of(costs + "},", costs + ",\"misfit\":\"STOP\"},");
            case RANKED_CHOICE -> List.of("", "\"method\":{\"elimination\":\"BATCH\"},");
            default -> List.of("");
        };
    }

    private static Arbitrary<RandomVote> votes(Rules rules, Arbitrary<BigInteger> weights) {
        Arbitrary<Integer> voters = Arbitraries.integers().between(1, 6);
        return Combinators.combine(voters, choices(new RandomVote(rules, List.of())), weights)
                .as(Cast::new)
                .list()
                .ofMaxSize(12)
                .map(casts -> new RandomVote(rules, casts));
    }

    private static Arbitrary<BigInteger> weights(BigInteger least, BigInteger most) {
        return Arbitraries.bigIntegers().between(least, most);
    }

    private static Arbitrary<Choice> choices(RandomVote vote) {
        Arbitrary<Integer> option = Arbitraries.integers().between(1, vote.options());
        return switch (vote.rules().system()) {
            case BASIC, OPTIMISTIC, SINGLE_CHOICE -> option.map(Choice.Option::new);
            case APPROVAL, BUDGET ->
                    option.set().ofMinSize(1).map(all -> new Choice.Approved(new TreeSet<>(all)));
            case WEIGHTED, QUADRATIC, SCORE ->
                    Arbitraries.maps(option, Arbitraries.longs().between(1, 10))
                            .ofMinSize(1)
                            .map(points -> new Choice.Points(new TreeMap<>(points)));
            case RANKED_CHOICE, STV, BORDA, COPELAND, SCHULZE ->
                    option.list()
                            .uniqueElements()
                            .ofMinSize(1)
                            .ofMaxSize(OPTIONS)
                            .map(RandomVotes::ranking);
        };
    }

    private static Choice ranking(List<Integer> order) {
        return new Choice.Ranking(
                order.stream()
                        .<SortedSet<Integer>>map(one -> new TreeSet<>(List.of(one)))
                        .toList());
    }
}
