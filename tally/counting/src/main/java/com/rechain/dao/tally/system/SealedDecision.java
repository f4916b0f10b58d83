package com.rechain.dao.tally.system;

import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.ballot.Sums;
import com.rechain.dao.tally.exact.Rational;
import com.rechain.dao.tally.outcome.Arithmetic;
import com.rechain.dao.tally.outcome.Bars;
import com.rechain.dao.tally.outcome.Decision;
import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.outcome.Measures;
import com.rechain.dao.tally.outcome.Ruling;
import com.rechain.dao.tally.outcome.Trace;
import com.rechain.dao.tally.outcome.Verdict;
import com.rechain.dao.tally.rules.QuorumBase;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import java.math.BigInteger;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Decides a secret vote from its turnout alone, if its totals must stay encrypted ("sealed"). */
public final class SealedDecision {
    private SealedDecision() {}

    /** Returns the decision if it needs no decryption; empty if the totals must be decrypted. */
    public static Optional<Ruling> of(Rules rules, int options, Count cast, Eligibility eligible) {
        return of(rules, options, cast, cast.ballots(), eligible);
    }

    /** As above, for a vote in which only {@code encrypted} of the ballots are encrypted. */
    public static Optional<Ruling> of(
            Rules rules, int options, Count cast, long encrypted, Eligibility eligible) {
        if (cast.isZero()) {
            Sums none =
                    new Sums(Collections.nCopies(options, BigInteger.ZERO), BigInteger.ZERO, cast);
            return Optional.of(
                    Ruling.counted(SecretSystem.of(rules).decide(none, rules, eligible)));
        }
        // The choices are unknown, so assume the best case: all weight counts for the quorum.
        Rational all = Rational.of(cast.weight());
        Arithmetic quorum =
                Arithmetic.quorum(
                        rules.quorum(),
                        new Measures(all, all, Rational.ZERO, Rational.ZERO, cast, eligible),
                        eligible);
        boolean isMissed =
                !quorum.holds()
                        && rules.quorum().base() != QuorumBase.AGAINST
                        && !rules.provisions().survey();
        if (!isMissed && encrypted >= rules.provisions().leastBallots()) {
            return Optional.empty();
        }
        Verdict verdict = verdict(rules, quorum);
        Decision decision =
                new Decision(
                        verdict,
                        verdict == Verdict.SUCCEEDED ? List.of(Basic.FOR) : List.of(),
                        List.of(),
                        Optional.empty(),
                        Collections.nCopies(options, Rational.ZERO),
                        cast,
                        Bars.of(quorum),
                        Trace.NONE);
        return Optional.of(
                new Ruling(decision, isMissed ? Ruling.Sealed.QUORUM : Ruling.Sealed.FEW_BALLOTS));
    }

    private static Verdict verdict(Rules rules, Arithmetic quorum) {
        if (rules.provisions().survey()) {
            return Verdict.SURVEY_DONE;
        }
        boolean cannotObject = rules.system() == SystemName.OPTIMISTIC && !quorum.holds();
        return cannotObject ? Verdict.SUCCEEDED : Verdict.NO_QUORUM;
    }
}
