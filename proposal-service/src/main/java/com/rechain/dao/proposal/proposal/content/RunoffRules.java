package com.rechain.dao.proposal.proposal.content;

import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.tally.rules.TieRule;

/** Says which rules lead to a {@link Runoff}, and which cannot have one. */
public final class RunoffRules {

    private RunoffRules() {}

    /** Whether the rules ask for a runoff after a tie. */
    public static boolean isRequiredBy(Rules rules) {
        return rules.ties() == TieRule.RUNOFF;
    }

    /** Whether a runoff can follow: after a tie, or if no option has a majority. */
    public static boolean mayFollow(Rules rules) {
        return isRequiredBy(rules) || rules.hasSecondRound();
    }

    /**
     * Whether {@code rules} also work with fewer options. They must not transfer votes or spend a
     * budget, and must not refer to options by number. An election keeps its default option.
     */
    public static boolean isPossibleUnder(Rules rules) {
        return rules.system() != SystemName.STV
                && rules.system() != SystemName.BUDGET
                && (rules.isElection() || rules.provisions().defaultOption() == null)
                && rules.toJson().at("/method/leaveFirst").isMissingNode();
    }
}
