package com.rechain.dao.tally.system;

import com.rechain.dao.tally.ballot.OptionTally;
import com.rechain.dao.tally.ballot.PatternTally;
import com.rechain.dao.tally.ballot.Sums;
import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.tally.outcome.Decision;
import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.outcome.Eligible;
import com.rechain.dao.tally.rules.Method;
import com.rechain.dao.tally.rules.Rules;

/**
 * A voting system that can decide from each option's total alone, as secret and paper votes
 * require. It is the newer form of {@link SummedSystem}, and also supports proxy ballots and
 * withdrawals.
 */
public interface SecretSystem extends SummedSystem {
    Decision decide(Sums sums, Rules rules, Eligibility eligible);

    /** In one-option systems only paper ballots can be blank, so this overload ignores blanks. */
    @Override
    default Decision decide(Sums sums, Rules rules, Eligible eligible) {
        boolean namesOneOption =
                VotingSystem.of(rules.system()).emptyTally(sums.options().size())
                        instanceof OptionTally;
        return decide(
                namesOneOption ? OptionTally.of(sums).sums() : sums, rules, (Eligibility) eligible);
    }

    /** The voting system of these rules, which must be one that decides from totals. */
    static SecretSystem of(Rules rules) {
        return (SecretSystem) VotingSystem.of(rules.system());
    }

    /** Reduces a tally of unencrypted ballots to a total for each option. */
    static Sums sums(Rules rules, Tally tally, int options) {
        if (tally instanceof OptionTally counted) {
            return counted.sums();
        }
        return rules.method() instanceof Method.Scoring
                ? Score.sums((PatternTally) tally, options)
                : Approval.sums((PatternTally) tally, options);
    }
}
