package com.rechain.dao.proposal.proposal.content;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.rules.Method;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.tally.rules.TieRule;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * A second vote, which repeats the first with fewer options. Derives its rules and content.
 *
 * @param first the frozen rules of the first vote
 * @param options the numbers of the choices that advance to the runoff, from 1
 * @param elected how many seats the first vote has filled
 */
public record Runoff(Rules first, Cause cause, List<Integer> options, int elected) {

    /** Why a runoff is needed. */
    public enum Cause {
        TIE,
        NO_MAJORITY
    }

    /** The first vote's rules, adapted to the open seats. A tied runoff keeps the status quo. */
    public Rules rules() {
        ObjectNode json = first.toJson();
        if (first.method() instanceof Method.Electing election) {
            int openSeats = election.seats() - elected;
            json.withObjectProperty("method")
                    .put("seats", Integer.toString(openSeats))
                    .put(
                            "mostApprovals",
                            Integer.toString(Math.min(openSeats, election.mostApprovals())));
        }
        if (cause == Cause.NO_MAJORITY) {
            json.remove(List.of("approval", "minimumApproval"))
                    .withObjectProperty("method")
                    .remove("secondRound");
        }
        if (json.get("defaultOption") instanceof ObjectNode none) {
            none.remove("option");
        }
        if (RunoffRules.isRequiredBy(first)) {
            json.put("ties", TieRule.STATUS_QUO.code());
        }
        return Rules.parse(json).orElseThrow();
    }

    /**
     * The first vote's wording, with a window of {@code period} from {@code now}. If the first vote
     * filled seats, it runs the actions, so the runoff has none.
     */
    public Wording wording(Wording before, Duration period, Instant now) {
        Wording next =
                FollowUpContent.withChoices(choices(before.choices()), before, first.isElection())
                        .withRules(rules().canonical())
                        .during(now, now.plus(period));
        return elected > 0 ? next.withoutActions() : next;
    }

    /** The runoff's choices. A default option ("none of these") advances too, as the last one. */
    private List<String> choices(List<String> all) {
        if (first.system() == SystemName.BASIC || first.system() == SystemName.OPTIMISTIC) {
            return all;
        }
        Stream<Integer> none =
                Stream.ofNullable(first.provisions().defaultOption())
                        .map(option -> option.among(all.size()));
        return Stream.concat(options.stream(), none).map(option -> all.get(option - 1)).toList();
    }
}
