package com.rechain.dao.tally.system;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.ballot.BallotCheck;
import com.rechain.dao.tally.ballot.Choice;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Validates the ballots of systems in which voters give points. A ballot is an object with points
 * by option number, and at least one option must get some. If decimals are allowed, all points are
 * multiplied by the power of ten that makes them whole, which changes no share.
 *
 * @param maxTotal applies after the points were made whole
 */
record PointBallotRules(int maxDecimals, long maxPerOption, long maxTotal) {

    /** The limits of weighted and quadratic votes, in which points split the voter's weight. */
    static final PointBallotRules SPLIT_WEIGHT = new PointBallotRules(4, 10_000, 10_000);

    private static final Pattern NUMBER = Pattern.compile("[1-9][0-9]{0,8}");

    BallotCheck check(JsonNode choice, int options) {
        if (!choice.isObject()) {
            return BallotCheck.invalid(
                    "choice",
                    "points",
                    "Points by option are expected, such as {\"1\":3,\"2\":1}.");
        }
        SortedMap<Integer, BigDecimal> given = new TreeMap<>();
        for (Map.Entry<String, JsonNode> entry : choice.properties()) {
            Optional<Integer> option = option(entry.getKey(), options);
            Optional<BigDecimal> amount = amount(entry.getValue());
            if (option.isEmpty()) {
                return BallotCheck.invalid(
                        "choice",
                        "option-of-proposal",
                        "The options are 1 to %d.".formatted(options));
            }
            if (amount.isEmpty()) {
                return badAmount();
            }
            given.put(option.get(), amount.get());
        }
        return scaleToWholePoints(given);
    }

    private static Optional<Integer> option(String key, int options) {
        return Optional.of(key)
                .filter(text -> NUMBER.matcher(text).matches())
                .map(Integer::valueOf)
                .filter(option -> option <= options);
    }

    private Optional<BigDecimal> amount(JsonNode value) {
        return Optional.of(value)
                .filter(JsonNode::isNumber)
                .map(number -> number.decimalValue().stripTrailingZeros())
                .filter(number -> number.signum() >= 0 && number.scale() <= maxDecimals)
                .filter(number -> number.compareTo(BigDecimal.valueOf(maxPerOption)) <= 0);
    }

    private BallotCheck scaleToWholePoints(SortedMap<Integer, BigDecimal> given) {
        int scale = given.values().stream().mapToInt(BigDecimal::scale).max().orElse(0);
        SortedMap<Integer, Long> points = new TreeMap<>();
        given.forEach((option, amount) ->
                points.put(option, amount.movePointRight(Math.max(0, scale)).longValueExact()));
        Choice.Points choice = new Choice.Points(points);
        if (choice.points().isEmpty()) {
            return BallotCheck.invalid(
                    "choice", "no-points", "No option has points. Give points to at least one.");
        }
        if (choice.sum() > maxTotal) {
            return BallotCheck.invalid(
                    "choice",
                    "points-together",
                    "All points together may be at most %d. Points with decimals are first multiplied until all are whole."
                            .formatted(maxTotal));
        }
        return new BallotCheck.Valid(choice);
    }

    private BallotCheck badAmount() {
        return BallotCheck.invalid(
                "choice",
                "points-of-option",
                "Points are numbers from 0 to %d with at most %d decimals."
                        .formatted(maxPerOption, maxDecimals));
    }
}
