package com.rechain.dao.tally.verify.statement;

import static java.math.BigInteger.ONE;
import static java.math.BigInteger.TWO;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.rules.DefaultOption;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.verify.check.Fields;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How close a vote was. If less than the margin is cast differently, added or removed, the outcome
 * stays the same.
 *
 * @param isKnown false for systems in which a ballot does not simply add its weight to totals
 * @param weight the margin in weight; null if only the number of voters matters
 * @param members the margin in voters; null if no threshold counts voters
 */
public record Margin(boolean isKnown, @Nullable BigInteger weight, @Nullable BigInteger members) {

    private static final Margin UNKNOWN = new Margin(false, null, null);

    public static Margin of(JsonNode certified, Rules rules) {
        JsonNode result = ElectionThresholds.addTo(certified, rules);
        List<BigInteger> weights = new ArrayList<>();
        if (!result.path("outcome").asText().equals("NO_QUORUM")) {
            Optional<List<BigInteger>> ofCount = ofCount(result, rules);
            if (ofCount.isEmpty()) {
                return UNKNOWN;
            }
            weights.addAll(ofCount.get());
        }
        JsonNode quorum = result.path("quorum");
        if (result.has("sealed") && quorum.path("holds").asBoolean()) {
            return UNKNOWN;
        }
        BigInteger ofQuorum = isRealThreshold(quorum) ? distance(quorum) : null;
        if (ofQuorum != null && !countsHeads(quorum)) {
            weights.add(ofQuorum);
        }
        return new Margin(
                true,
                weights.isEmpty() ? null : Collections.min(weights),
                countsHeads(quorum) ? ofQuorum : null);
    }

    /** Lowers the margin of a secret vote, which needs {@code leastBallots} to be decrypted. */
    Margin withEncrypted(long ballots, Rules rules) {
        long least = rules.provisions().leastBallots();
        if (!isKnown || least <= 1) {
            return this;
        }
        BigInteger spare = BigInteger.valueOf(Math.max(1, ballots - least + 1));
        return new Margin(true, weight, members == null ? spare : members.min(spare));
    }

    /** Whether this share is large enough to change the outcome. */
    public boolean isReachedBy(Share share) {
        return !share.isNone()
                && (!isKnown
                        || (weight != null && share.weight().compareTo(weight) >= 0)
                        || (members != null
                                && BigInteger.valueOf(share.members()).compareTo(members) >= 0));
    }

    static boolean countsHeads(JsonNode bar) {
        return Set.of("TURNOUT", "PRESENT_OR_REPRESENTED", "PRESENT")
                .contains(bar.path("base").asText());
    }

    /** False for a threshold that every vote reaches. */
    static boolean isRealThreshold(JsonNode bar) {
        return !bar.path("comparison").asText().equals("GE")
                || !bar.path("right").asText().equals("0");
    }

    private static Optional<List<BigInteger>> ofCount(JsonNode result, Rules rules) {
        DefaultOption noneOfTheOthers = rules.provisions().defaultOption();
        if (result.has("sealed")
                || rules.provisions().survey()
                || (noneOfTheOthers != null && noneOfTheOthers.isHurdle())) {
            return Optional.empty();
        }
        return switch (rules.system()) {
            case BASIC -> Optional.of(ofMotion(result));
            case OPTIMISTIC -> Optional.of(List.of());
            case SINGLE_CHOICE, APPROVAL -> Optional.of(ofOptions(result, noneOfTheOthers));
            case WEIGHTED, QUADRATIC, SCORE, BORDA, RANKED_CHOICE, STV, COPELAND, SCHULZE, BUDGET ->
                    Optional.empty();
        };
    }

    private static List<BigInteger> ofMotion(JsonNode result) {
        List<BigInteger> distances = new ArrayList<>();
        bars(result, "approval", "minimumApproval", "veto")
                .forEach(bar -> distances.add(distance(bar)));
        // Nothing passes without weight in favour, even if every threshold holds.
        BigInteger inFavour = Fields.weight(result.at("/scores/0"), "score");
        if (bars(result, "approval").allMatch(bar -> bar.path("holds").asBoolean())) {
            distances.add(inFavour.max(ONE));
        }
        return distances;
    }

    private static List<BigInteger> ofOptions(
            JsonNode result, @Nullable DefaultOption noneOfTheOthers) {
        Map<Integer, BigInteger> scores = new HashMap<>();
        result.path("scores")
                .forEach(
                        one -> scores.put(one.path("choice").asInt(), Fields.weight(one, "score")));
        int options = scores.size();
        scores.keySet().removeAll(numbers(result.at("/eligible/withdrawn")));
        Set<Integer> winners = numbers(result.path("winners"));
        Set<Integer> standing = new HashSet<>(winners);
        standing.addAll(numbers(result.at("/election/secondRound")));

        List<BigInteger> distances = new ArrayList<>();
        bars(result, "approval", "minimumApproval")
                .forEach(bar -> scores.values().forEach(one -> distances.add(distance(bar, one))));
        winners.forEach(winner -> distances.add(scores.getOrDefault(winner, ONE)));
        int emptySeats = Math.max(0, result.at("/election/seats").asInt(1) - winners.size());
        // A tie can send more than two candidates per seat into the second round.
        boolean hasTie =
                !result.path("tied").isEmpty() || standing.size() - winners.size() > 2 * emptySeats;
        if (hasTie || (emptySeats > 0 && !result.has("approval"))) {
            distances.add(ONE);
        }
        distances.addAll(gaps(scores, winners));
        distances.addAll(gaps(scores, standing));
        distances.addAll(
                gaps(
                        scores,
                        noneOfTheOthers == null
                                ? Set.of()
                                : Set.of(noneOfTheOthers.among(options))));
        return distances;
    }

    /** A ballot that goes from one option to another closes their gap by twice its weight. */
    private static List<BigInteger> gaps(Map<Integer, BigInteger> scores, Set<Integer> some) {
        List<BigInteger> gaps = new ArrayList<>();
        scores.forEach((inside, score) ->
                scores.forEach((outside, other) -> {
                    if (some.contains(inside) && !some.contains(outside)) {
                        gaps.add(roundedUp(score.subtract(other).abs(), TWO));
                    }
                }));
        return gaps;
    }

    private static BigInteger distance(JsonNode bar) {
        return distance(bar, Fields.weight(bar, "measured"));
    }

    /** The weight needed to flip a threshold. Each unit moves it by at most the denominator. */
    private static BigInteger distance(JsonNode bar, BigInteger measured) {
        BigInteger denominator = Fields.weight(bar, "denominator");
        BigInteger lead =
                measured.multiply(denominator).subtract(new BigInteger(Fields.text(bar, "right")));
        boolean levelChangesNothing =
                lead.signum() >= 0 && bar.path("comparison").asText().equals("GE");
        return roundedUp(levelChangesNothing ? lead.add(ONE) : lead.abs(), denominator);
    }

    private static BigInteger roundedUp(BigInteger amount, BigInteger divisor) {
        return amount.add(divisor).subtract(ONE).divide(divisor).max(ONE);
    }

    private static Stream<JsonNode> bars(JsonNode result, String... names) {
        return Stream.of(names)
                .filter(result::has)
                .map(result::get)
                .filter(Margin::isRealThreshold);
    }

    private static Set<Integer> numbers(JsonNode array) {
        return new HashSet<>(array.valueStream().map(JsonNode::asInt).toList());
    }
}
