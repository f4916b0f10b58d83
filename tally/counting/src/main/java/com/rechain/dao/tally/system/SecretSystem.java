package com.rechain.dao.tally.system;

import com.rechain.dao.tally.ballot.Sums;
import com.rechain.dao.tally.outcome.Decision;
import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.outcome.Eligible;
import com.rechain.dao.tally.rules.Rules;

/** A {@link SummedSystem} that also takes proxies and withdrawals. All of this library do. */
public interface SecretSystem extends SummedSystem {
    Decision decide(Sums sums, Rules rules, Eligibility eligible);

    @Override
    default Decision decide(Sums sums, Rules rules, Eligible eligible) {
        return decide(sums, rules, (Eligibility) eligible);
    }

    /** The system of a secret vote. */
    static SecretSystem of(Rules rules) {
        return (SecretSystem) VotingSystem.of(rules.system());
    }
}
