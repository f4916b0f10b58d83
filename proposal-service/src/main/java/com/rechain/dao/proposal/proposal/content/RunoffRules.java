package com.rechain.dao.proposal.proposal.content;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.proposal.proposal.action.ActionPlan;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.rules.Method;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.tally.rules.TieRule;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.StringJoiner;

/**
 * Decides whether a tie is followed by a runoff, and makes its rules and wording. A runoff is the
 * same vote again, among the tied options.
 */
public final class RunoffRules {
    private RunoffRules() {}

    /** Whether the rules ask for a runoff after a tie. */
    public static boolean isRequiredBy(Rules rules) {
        return rules.ties() == TieRule.RUNOFF;
    }

    /** Whether a vote is an election by approval. */
    public static boolean fillsSeats(Wording wording) {
        return VotingSystems.rulesOf(wording).method() instanceof Method.Electing;
    }

    /**
     * Whether {@code rules} also work with fewer options. They must not transfer votes or spend a
     * budget, and must not refer to options by number.
     */
    public static boolean isPossibleUnder(Rules rules) {
        return rules.system() != SystemName.STV
                && rules.system() != SystemName.BUDGET
                && rules.provisions().defaultOption() == null
                && rules.toJson().at("/method/leaveFirst").isMissingNode();
    }

    /**
     * The rules of the runoff after a vote under {@code tied}. After a second tie, the status quo
     * stays.
     *
     * @param elected how many seats that vote has filled
     */
    public static Rules rules(String tied, int elected) {
        JsonNode json = StrictJson.parse(tied).orElseThrow();
        if (json.path("method") instanceof ObjectNode method && method.has("seats")) {
            int open = method.path("seats").asInt() - elected;
            method.put("seats", Integer.toString(open))
                    .put(
                            "mostApprovals",
                            Integer.toString(Math.min(open, method.path("mostApprovals").asInt())));
        }
        return Rules.parse(((ObjectNode) json).put("ties", TieRule.STATUS_QUO.code()))
                .orElseThrow();
    }

    /**
     * The wording of the runoff: that of {@code before}, with a voting window of {@code period}
     * from {@code now}.
     *
     * @param options the numbers of the tied choices, from 1
     * @param hasPassed whether the vote before has filled seats, so that its actions follow it
     */
    public static Wording wording(
            Wording before,
            List<Integer> options,
            boolean hasPassed,
            Duration period,
            Instant now) {
        List<String> choices = before.choices();
        boolean fixed =
                before.system().equals(SystemName.BASIC.code())
                        || before.system().equals(SystemName.OPTIMISTIC.code());
        List<String> left =
                fixed ? choices : options.stream().map(option -> choices.get(option - 1)).toList();
        return new Wording(
                before.title(),
                fillsSeats(before) ? presenting(left, before) : before.body(),
                before.system(),
                left,
                before.labels(),
                before.rules(),
                now,
                now.plus(period),
                hasPassed ? ActionPlan.NONE : before.plan());
    }

    /**
     * The text without the sections of the other candidates. Each begins with its name as a
     * heading.
     */
    private static String presenting(List<String> candidates, Wording before) {
        StringJoiner kept = new StringJoiner("\n");
        boolean isKept = true;
        for (String line : before.body().lines().toList()) {
            String name =
                    line.startsWith("## ")
                            ? line.substring(3).replaceAll("\\\\(.)", "$1").strip()
                            : "";
            if (before.choices().contains(name)) {
                isKept = candidates.contains(name);
            }
            if (isKept) {
                kept.add(line);
            }
        }
        String text = kept.toString().strip();
        return text.isEmpty() ? before.title() : text;
    }
}
