package com.rechain.dao.tally.verify.statement;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.outcome.Verdict;
import com.rechain.dao.tally.rules.ApprovalBase;
import com.rechain.dao.tally.rules.DefaultOption;
import com.rechain.dao.tally.rules.Method;
import com.rechain.dao.tally.rules.QuorumBase;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** Formats a result's totals, thresholds ("bars"), outcome and margin as rows of text. */
record ResultTextRows(JsonNode result, Rules rules, int decimals) {

    /** Maps each row's label to its text, in display order. */
    Map<String, String> rows(Margin margin) {
        Map<String, String> rows = new LinkedHashMap<>();
        boolean isSealed = result.has("sealed");
        rows.put("Totals", isSealed ? "They stay encrypted." : totals());
        DefaultOption none = rules.provisions().defaultOption();
        if (none != null) {
            rows.put("Option that means none", label(none.among(result.path("scores").size())));
        }
        if (!isSealed) {
            if (rules.approval() != null) {
                addBar(rows, majority(rules.approval().base()), "approval");
            }
            addBar(rows, "Minimum in favour", "minimumApproval");
            addBar(rows, "Veto", "veto");
        }
        if (Margin.isRealThreshold(result.path("quorum"))) {
            addBar(rows, quorum(rules.quorum().base()), "quorum");
        } else {
            rows.put("Quorum", "None is needed.");
        }
        rows.put("Outcome", outcome());
        if (!margin.isKnown()) {
            rows.put("Margin", "It is not computed for this vote, so any weight can matter.");
        } else if (margin.weight() != null) {
            rows.put(
                    "Margin",
                    amount(margin.weight()) + ". Less weight than this cannot change the outcome.");
        }
        if (margin.members() != null) {
            rows.put(
                    "Margin of the quorum",
                    margin.members() + ". Fewer members than this cannot change the quorum.");
        }
        return rows;
    }

    String amount(BigInteger weight) {
        return scaled(weight.toString(), decimals);
    }

    private String totals() {
        boolean countsVictories =
                rules.system() == SystemName.SCHULZE
                        || (rules.method() instanceof Method.Duels duels && !duels.normalised());
        int places = countsVictories ? 0 : decimals;
        return result.path("scores")
                .valueStream()
                .map(one ->
                        one.path("label").asText()
                                + ": "
                                + scaled(one.path("score").asText(), places))
                .collect(Collectors.joining("; "));
    }

    private void addBar(Map<String, String> rows, String label, String name) {
        JsonNode bar = result.path(name);
        // In an election, each candidate has or lacks the majority.
        boolean isOfEach = result.has("election") && !name.equals("quorum");
        if (bar.isMissingNode()) {
            return;
        }
        int places = Margin.countsHeads(bar) ? 0 : decimals;
        String whole = scaled(bar.path("whole").asText(), places);
        String share = bar.path("numerator").asText() + "/" + bar.path("denominator").asText();
        String needed =
                (bar.path("comparison").asText().equals("GE") ? "at least " : "more than ")
                        + (share.equals("1/1") ? whole : share + " of " + whole);
        // A fraction is rounded down.
        String[] parts = (bar.path("measured").asText() + "/1").split("/", -1);
        String measured =
                scaled(
                        new BigInteger(parts[0]).divide(new BigInteger(parts[1])).toString(),
                        places);
        rows.put(
                label,
                isOfEach
                        ? "Each candidate needs " + needed + "."
                        : "%s with %s. It takes %s."
                                .formatted(
                                        bar.path("holds").asBoolean() ? "Reached" : "Not reached",
                                        measured,
                                        needed));
    }

    private String outcome() {
        boolean isMotion =
                rules.system() == SystemName.BASIC || rules.system() == SystemName.OPTIMISTIC;
        return switch (Verdict.valueOf(result.path("outcome").asText())) {
            case SUCCEEDED -> isMotion ? "Accepted" : "Won by: " + winners();
            case DEFEATED -> isMotion ? "Rejected" : "No winner";
            case NO_QUORUM -> "No quorum";
            case TIED -> "Tied";
            case VETOED -> "Vetoed";
            case SURVEY_DONE -> "A survey decides nothing.";
        };
    }

    private String winners() {
        return result.path("winners")
                .valueStream()
                .map(one -> label(one.asInt()))
                .collect(Collectors.joining("; "));
    }

    private String label(int option) {
        return result.path("scores").path(option - 1).path("label").asText();
    }

    private static String majority(ApprovalBase base) {
        return switch (base) {
            case FOR_AGAINST -> "Majority of the votes without abstentions";
            case CAST -> "Majority of all votes cast";
            case ELIGIBLE -> "Majority of all who could vote";
            case PRESENT_WEIGHT -> "Majority of those present";
        };
    }

    private static String quorum(QuorumBase base) {
        return switch (base) {
            case CAST -> "Quorum of votes cast";
            case FOR_ABSTAIN -> "Quorum of votes for and abstentions";
            case FOR -> "Quorum of votes for";
            case AGAINST -> "Votes against that reject it";
            case TURNOUT -> "Quorum of members who voted";
            case PRESENT_OR_REPRESENTED -> "Quorum of members who voted or were represented";
            case PRESENT -> "Quorum of members present or represented";
            case PRESENT_WEIGHT -> "Quorum of the weight present";
        };
    }

    private static String scaled(String number, int places) {
        return new BigDecimal(number).movePointLeft(places).stripTrailingZeros().toPlainString();
    }
}
