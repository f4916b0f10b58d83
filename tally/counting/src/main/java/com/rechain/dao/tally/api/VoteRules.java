package com.rechain.dao.tally.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.engine.ExtendedRules;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.rules.AddedRule;
import com.rechain.dao.tally.rules.Edition;
import java.math.BigInteger;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The validated rules of one vote: voting system, quorum, majority and so on. Immutable. */
public final class VoteRules {
    final ExtendedRules rules;

    VoteRules(Parsed<ExtendedRules> parsed) {
        rules = InvalidInputException.valueOf(parsed);
    }

    /** Returns a builder that starts from the voting system's default rules. */
    public static Builder builder(VoteSystem system) {
        return new Builder(system);
    }

    /**
     * Reads complete rules, as {@link #toJson} writes them. No default is applied, because a
     * default that changes later must not change a past vote.
     *
     * @throws InvalidInputException with every missing, unknown or wrong field
     */
    public static VoteRules fromJson(String json) {
        return new VoteRules(ExtendedRules.parse(read(json), AddedRule.ALL));
    }

    /** Reads rules that name the system and only the fields that differ from its defaults. */
    public static VoteRules fromPartialJson(String json) {
        return new VoteRules(ExtendedRules.parseWithDefaults(read(json), AddedRule.ALL));
    }

    private static JsonNode read(String json) {
        return InvalidInputException.valueOf(StrictJson.parse(json));
    }

    public VoteSystem system() {
        return VoteSystem.of(rules.base().system().code());
    }

    /** Returns the rules as canonical JSON (RFC 8785). Store this text with the vote. */
    public String toJson() {
        return rules.canonical();
    }

    /** The SHA-256 of {@link #toJson}, in lower-case hexadecimal. */
    public String hash() {
        return rules.hash();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof VoteRules that && toJson().equals(that.toJson());
    }

    @Override
    public int hashCode() {
        return toJson().hashCode();
    }

    @Override
    public String toString() {
        return toJson();
    }

    /**
     * Collects the rules that differ from the defaults. The {@code set} methods set any field of
     * the rules' JSON by its path, such as {@code method.tieBreak}.
     */
    public static final class Builder {
        private final ObjectNode json = JsonNodeFactory.instance.objectNode();

        private Builder(VoteSystem system) {
            // Without an edition, complete rules would be counted by the first, outdated edition.
            json.put("system", system.code()).put("edition", Edition.CURRENT.code());
        }

        /** Sets the participation that the vote needs. A fraction refers to the electorate. */
        public Builder quorum(Measure counted, Requirement needed) {
            return put("quorum", needed.toJson().put("base", counted.code()));
        }

        /** Sets the required majority: the share of {@code total} that must be in favour. */
        public Builder approval(Measure total, Requirement share) {
            return put("approval", share.toJson().put("base", total.code()));
        }

        /** Sets the minimum weight in favour, regardless of the weight against. */
        public Builder minimumApproval(Requirement needed) {
            return put("minimumApproval", needed.toJson());
        }

        /** Lets option 4 of a basic vote be a veto. This share of {@code total} blocks the vote. */
        public Builder veto(Measure total, Requirement share) {
            return put("veto", share.toJson().put("base", total.code()));
        }

        /** Sets the tie policy. {@link TiePolicy#SEEDED_DRAW} also needs {@code tieSeed}. */
        public Builder ties(TiePolicy policy) {
            return set("ties", policy.code());
        }

        /** Sets the number of winners of an approval or STV election. */
        public Builder seats(int seats) {
            return set("method.seats", seats);
        }

        /** Sets the amount that a budget vote can spend, and the cost of each option. */
        public Builder budget(BigInteger amount, List<BigInteger> costs) {
            ArrayNode texts = json.arrayNode();
            costs.forEach(cost -> texts.add(cost.toString()));
            return set("method.budget", amount.toString()).put("method.costs", texts);
        }

        public Builder set(String path, String value) {
            return put(path, json.textNode(Objects.requireNonNull(value)));
        }

        /** Sets a quantity, as a JSON string. For an option number, use {@link #setJson}. */
        public Builder set(String path, long value) {
            return set(path, Long.toString(value));
        }

        public Builder set(String path, boolean value) {
            return put(path, json.booleanNode(value));
        }

        /** Sets a field to any JSON value, such as a list or an object. */
        public Builder setJson(String path, String value) {
            return put(path, read(value));
        }

        private Builder put(String path, JsonNode value) {
            String[] names = path.split("\\.", -1);
            ObjectNode parent = json;
            for (int i = 0; i < names.length - 1; i++) {
                parent =
                        parent.get(names[i]) instanceof ObjectNode child
                                ? child
                                : parent.putObject(names[i]);
            }
            parent.set(names[names.length - 1], value);
            return this;
        }

        /**
         * Completes the rules with the defaults.
         *
         * @throws InvalidInputException with every unknown or wrong field
         */
        public VoteRules build() {
            return new VoteRules(ExtendedRules.parseWithDefaults(json, AddedRule.ALL));
        }
    }
}
