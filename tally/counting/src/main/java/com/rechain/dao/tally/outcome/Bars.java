package com.rechain.dao.tally.outcome;

import com.rechain.dao.tally.rules.QuorumBase;
import com.rechain.dao.tally.rules.Rules;
import java.util.Optional;

/**
 * The thresholds ("bars") of a vote, each compared with what the vote has reached.
 *
 * @param quorum the required participation or, with {@link QuorumBase#AGAINST}, the weight against
 *     that rejects the proposal
 * @param approval empty if the rules do not have this threshold; likewise the others
 */
public record Bars(
        Arithmetic quorum,
        Optional<Arithmetic> approval,
        Optional<Arithmetic> minimum,
        Optional<Arithmetic> veto) {

    public static Bars of(Rules rules, Measures measures) {
        return of(rules, measures, measures.eligible());
    }

    /** Compares all thresholds, using a meeting's attendance. */
    public static Bars of(Rules rules, Measures measures, Eligibility eligible) {
        return new Bars(
                Arithmetic.quorum(rules.quorum(), measures, eligible),
                Optional.ofNullable(rules.approval())
                        .map(rule -> Arithmetic.approval(rule, measures, eligible)),
                Optional.ofNullable(rules.minimumApproval())
                        .map(rule -> Arithmetic.minimum(rule, measures)),
                Optional.ofNullable(rules.provisions().veto())
                        .map(rule -> Arithmetic.veto(rule, measures)));
    }

    /** Only the quorum, for rules without other thresholds. */
    public static Bars of(Arithmetic quorum) {
        return new Bars(quorum, Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** Whether the weight in favour reaches both the majority and the minimum. */
    public boolean approved() {
        return holds(approval) && holds(minimum);
    }

    public boolean vetoed() {
        return veto.map(Arithmetic::holds).orElse(false);
    }

    /**
     * Whether the weight in favour equals the required share exactly, and reaches the minimum. If
     * the share is one half, this is a tie.
     */
    public boolean isLevel() {
        return approval.map(bar -> bar.left().equals(bar.right())).orElse(false) && holds(minimum);
    }

    private static boolean holds(Optional<Arithmetic> bar) {
        return bar.map(Arithmetic::holds).orElse(true);
    }
}
