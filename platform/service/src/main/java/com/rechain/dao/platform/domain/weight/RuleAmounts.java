package com.rechain.dao.platform.domain.weight;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the amounts of voting weight in the JSON of voting rules and settings, and rescales them
 * when a space changes the number of decimal places of its weights. Shares, numbers of people and
 * the costs of a budget are not weights. The JSON may be partial or invalid; non-numbers stay
 * unchanged.
 */
public final class RuleAmounts {
    private static final String ROOTS = "/defaultOption/quorum/roots";
    private static final List<String> IN_RULES =
            List.of(
                    "/quorum/amount",
                    "/minimumApproval/amount",
                    "/ending/superQuorum/amount",
                    "/delegation/cap/amount",
                    "/defaultOption/quorum/amount",
                    ROOTS + "/numerator");
    private static final Set<String> COUNTS_PEOPLE =
            Set.of("TURNOUT", "PRESENT_OR_REPRESENTED", "PRESENT");
    private static final Pattern ABOVE_ZERO = Pattern.compile("[1-9][0-9]{0,37}");

    /** The square root of ten in millionths, rounded down, so that a quorum does not rise. */
    private static final BigInteger ROOT_OF_TEN = BigInteger.valueOf(3_162_277);

    private static final BigInteger MILLION = BigInteger.valueOf(1_000_000);

    private final JsonNode json;
    private final List<String> pointers;

    private RuleAmounts(JsonNode json, List<String> candidates) {
        this.json = json;
        pointers = candidates.stream().filter(pointer -> isWeight(json, pointer)).toList();
    }

    public static RuleAmounts inRules(JsonNode rules) {
        return new RuleAmounts(rules, IN_RULES);
    }

    /** The amounts in the settings of a space, or in a change of them. */
    public static RuleAmounts inSettings(JsonNode settings) {
        return new RuleAmounts(
                settings,
                Stream.concat(
                                Stream.of("/proposing/threshold"),
                                IN_RULES.stream().map(pointer -> "/defaultRules" + pointer))
                        .toList());
    }

    /** The result of a conversion. */
    public sealed interface Conversion {
        /** A copy of the JSON that means the same with the other decimals. */
        record Converted(JsonNode json) implements Conversion {}

        /**
         * The other decimals cannot hold the amount in this field, such as {@code quorum.amount}.
         */
        record Unfit(String field) implements Conversion {}
    }

    /** Whether the JSON means the same with any decimals. */
    public boolean isEmpty() {
        return pointers.isEmpty();
    }

    public Conversion convert(int fromDecimals, int toDecimals) {
        JsonNode copy = json.deepCopy();
        for (String pointer : fromDecimals == toDecimals ? List.<String>of() : pointers) {
            int last = pointer.lastIndexOf('/');
            ObjectNode parent = (ObjectNode) copy.at(pointer.substring(0, last));
            boolean fits =
                    pointer.contains(ROOTS)
                            ? convertRoots(parent, fromDecimals, toDecimals)
                            : convertAmount(
                                    parent, pointer.substring(last + 1), fromDecimals, toDecimals);
            if (!fits) {
                return new Conversion.Unfit(pointer.substring(1).replace('/', '.'));
            }
        }
        return new Conversion.Converted(copy);
    }

    private static boolean isWeight(JsonNode json, String pointer) {
        String base = json.at(pointer.substring(0, pointer.lastIndexOf('/'))).path("base").asText();
        return isAboveZero(json.at(pointer)) && !COUNTS_PEOPLE.contains(base);
    }

    private static boolean isAboveZero(JsonNode value) {
        return value.isTextual() && ABOVE_ZERO.matcher(value.asText()).matches();
    }

    private static boolean convertAmount(
            ObjectNode parent, String name, int fromDecimals, int toDecimals) {
        Optional<BigInteger> weight =
                WeightScale.convert(
                        new BigInteger(parent.path(name).asText()), fromDecimals, toDecimals);
        weight.ifPresent(converted -> parent.put(name, converted.toString()));
        return weight.isPresent();
    }

    /**
     * Converts a quorum that is a multiple of a square root. The root scales only by the root of
     * the factor, so the multiple makes up the rest.
     */
    private static boolean convertRoots(ObjectNode roots, int fromDecimals, int toDecimals) {
        if (!isAboveZero(roots.path("denominator"))) {
            return true;
        }
        BigInteger top =
                new BigInteger(roots.path("numerator").asText()).multiply(root(toDecimals));
        BigInteger bottom =
                new BigInteger(roots.path("denominator").asText()).multiply(root(fromDecimals));
        BigInteger common = top.gcd(bottom);
        roots.put("numerator", top.divide(common).toString());
        roots.put("denominator", bottom.divide(common).toString());
        return isAboveZero(roots.path("numerator")) && isAboveZero(roots.path("denominator"));
    }

    /** The square root of ten to the power of {@code decimals}, in millionths. */
    private static BigInteger root(int decimals) {
        return BigInteger.TEN.pow(decimals / 2).multiply(decimals % 2 == 0 ? MILLION : ROOT_OF_TEN);
    }
}
