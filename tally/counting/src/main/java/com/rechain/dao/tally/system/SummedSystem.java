package com.rechain.dao.tally.system;

import com.rechain.dao.tally.ballot.Sums;
import com.rechain.dao.tally.outcome.Decision;
import com.rechain.dao.tally.outcome.Eligible;
import com.rechain.dao.tally.rules.Rules;

/** A voting system that needs only a sum for each option. So its ballots can be secret. */
public interface SummedSystem {
    /** Decides as {@link VotingSystem#decide} does for the ballots that have these sums. */
    Decision decide(Sums sums, Rules rules, Eligible eligible);

    /** The voting system of these rules, which must be one that decides from totals. */
    static SummedSystem of(Rules rules) {
        return (SummedSystem) VotingSystem.of(rules.system());
    }
}
