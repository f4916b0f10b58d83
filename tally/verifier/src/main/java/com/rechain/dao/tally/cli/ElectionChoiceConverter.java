package com.rechain.dao.tally.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.cli.ElectionMetadata.Ballot;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.rules.SystemName;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;

/** Converts a ballot of a BLT, ABIF or PrefLib file to the voting system's JSON choice. */
record ElectionChoiceConverter(ElectionMetadata election, SystemName system) {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    Parsed<JsonNode> of(Ballot ballot) {
        List<List<Integer>> ranks = ranks(ballot);
        return switch (system) {
            case STV, RANKED_CHOICE -> ranking(ranks);
            // These systems only compare options, so skipped ranks are dropped.
            case BORDA, COPELAND, SCHULZE -> ranking(withoutEmptyRanks(ranks));
            case BASIC, OPTIMISTIC, SINGLE_CHOICE -> first(withoutEmptyRanks(ranks));
            case APPROVAL, BUDGET -> approved(ballot, ranks);
            case SCORE, WEIGHTED, QUADRATIC -> points(ballot);
        };
    }

    /** The ranks without withdrawn options, and without empty ranks at the end. */
    private List<List<Integer>> ranks(Ballot ballot) {
        List<List<Integer>> ranks = new ArrayList<>();
        for (List<Integer> rank : ballot.ranks()) {
            List<Integer> standing = new ArrayList<>(rank);
            standing.removeAll(election.withdrawn());
            if (rank.isEmpty() || !standing.isEmpty()) {
                ranks.add(standing);
            }
        }
        while (!ranks.isEmpty() && ranks.getLast().isEmpty()) {
            ranks.removeLast();
        }
        return ranks;
    }

    private static List<List<Integer>> withoutEmptyRanks(List<List<Integer>> ranks) {
        return ranks.stream().filter(rank -> !rank.isEmpty()).toList();
    }

    private static Parsed<JsonNode> ranking(List<List<Integer>> ranks) {
        ArrayNode choice = JSON.arrayNode();
        ranks.forEach(rank -> choice.add(list(rank)));
        return new Parsed.Accepted<>(choice);
    }

    private static Parsed<JsonNode> first(List<List<Integer>> ranks) {
        if (ranks.isEmpty()) {
            return Parsed.refused("", "empty", "The ballot names no option.");
        }
        return ranks.getFirst().size() == 1
                ? new Parsed.Accepted<>(JSON.numberNode(ranks.getFirst().getFirst().intValue()))
                : Parsed.refused("", "one-option", "Several options share the first rank.");
    }

    private Parsed<JsonNode> approved(Ballot ballot, List<List<Integer>> ranks) {
        if (!ballot.ratings().isEmpty()) {
            return approvedByRating(ballot);
        }
        // "A = B > C = D" names both sides. "A > B" leaves open whether B is approved.
        int named = ranks.stream().mapToInt(List::size).sum() + election.withdrawn().size();
        boolean isClear =
                election.categories() > 0
                        ? election.categories() <= 2
                        : ranks.size() <= 1
                                || (ranks.size() == 2 && named == election.labels().size());
        return isClear
                ? new Parsed.Accepted<>(list(ranks.isEmpty() ? List.of() : ranks.getFirst()))
                : Parsed.refused(
                        "",
                        "approval",
                        "The ballot has ranks, and does not say which are approved.");
    }

    private static Parsed<JsonNode> approvedByRating(Ballot ballot) {
        ArrayNode approved = JSON.arrayNode();
        for (var rating : ballot.ratings().entrySet()) {
            if (rating.getValue().compareTo(BigDecimal.ONE) == 0) {
                approved.add(rating.getKey());
            } else if (rating.getValue().signum() != 0) {
                return Parsed.refused("", "approval", "Approval needs the ratings 0 and 1.");
            }
        }
        return new Parsed.Accepted<>(approved);
    }

    private static Parsed<JsonNode> points(Ballot ballot) {
        if (ballot.ratings().isEmpty() && !ballot.ranks().isEmpty()) {
            return Parsed.refused("", "points", "This voting system needs ratings, such as A/5.");
        }
        ObjectNode points = JSON.objectNode();
        ballot.ratings().forEach((option, rating) -> points.put(option.toString(), rating));
        return new Parsed.Accepted<>(points);
    }

    private static ArrayNode list(List<Integer> options) {
        ArrayNode list = JSON.arrayNode();
        options.forEach(list::add);
        return list;
    }
}
