package com.rechain.dao.tally.system;

import static com.rechain.dao.tally.outcome.Verdict.DEFEATED;
import static com.rechain.dao.tally.outcome.Verdict.NO_QUORUM;
import static com.rechain.dao.tally.outcome.Verdict.SUCCEEDED;
import static com.rechain.dao.tally.outcome.Verdict.SURVEY_DONE;
import static com.rechain.dao.tally.outcome.Verdict.TIED;
import static com.rechain.dao.tally.outcome.Verdict.VETOED;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.ballot.BallotCheck;
import com.rechain.dao.tally.ballot.OptionTally;
import com.rechain.dao.tally.ballot.Sums;
import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.outcome.Arithmetic;
import com.rechain.dao.tally.outcome.Bars;
import com.rechain.dao.tally.outcome.Decision;
import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.outcome.Measures;
import com.rechain.dao.tally.outcome.Trace;
import com.rechain.dao.tally.outcome.Verdict;
import com.rechain.dao.tally.rules.Edition;
import com.rechain.dao.tally.rules.QuorumBase;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import java.util.List;
import java.util.Optional;

/**
 * A vote for or against. The options are 1 for, 2 against, 3 abstain and, if the rules have a veto,
 * 4 against with veto. The proposal passes if it has the quorum, no veto and the required share in
 * favour.
 *
 * <p>Without any weight in favour nothing passes, whatever the thresholds are. OpenZeppelin (for
 * &gt; against), Aragon (support of 0 votes) and Cosmos (all abstain) do the same. A quorum over
 * {@link QuorumBase#AGAINST} rejects the proposal when it is reached, as in Snapshot's "rejection".
 * Equal weight for and against is a tie only if a little more in favour would have been enough. If
 * two thirds are required, it is a defeat.
 */
public record Basic() implements VotingSystem, SecretSystem {

    public static final int FOR = 1;
    public static final int AGAINST = 2;
    public static final int ABSTAIN = 3;
    public static final int VETO = 4;

    @Override
    public SystemName name() {
        return SystemName.BASIC;
    }

    @Override
    public Parsed<Integer> checkOptions(int options, Rules rules) {
        if (rules.provisions().veto() != null) {
            return options == VETO
                    ? new Parsed.Accepted<>(options)
                    : Parsed.refused(
                            "choices",
                            "for-against-abstain-veto",
                            "A basic vote with a veto must have 4 options: for, against, abstain, veto.");
        }
        return options == 2 || options == 3
                ? new Parsed.Accepted<>(options)
                : Parsed.refused(
                        "choices",
                        "for-against-abstain",
                        "A basic vote must have 2 options (for, against) or 3 (for, against, abstain).");
    }

    @Override
    public BallotCheck check(JsonNode choice, int options, Rules rules) {
        return OptionNumberRules.check(choice, options);
    }

    @Override
    public Tally emptyTally(int options) {
        return new OptionTally(options);
    }

    @Override
    public Arithmetic quorum(Tally tally, Rules rules, Eligibility eligible) {
        return Arithmetic.quorum(
                rules.quorum(), Measures.ofBasic((OptionTally) tally, eligible), eligible);
    }

    @Override
    public Optional<EarlyEnd> endsEarly(
            Tally tally, int options, Rules rules, Eligibility eligible) {
        Measures current = Measures.ofBasic((OptionTally) tally, eligible);
        return EarlyDecision.ofBasic(
                rules, current, decide(tally, options, rules, eligible).verdict());
    }

    @Override
    public Decision decide(Tally tally, int options, Rules rules, Eligibility eligible) {
        return decide(((OptionTally) tally).sums(), rules, eligible);
    }

    @Override
    public Decision decide(Sums sums, Rules rules, Eligibility eligible) {
        Measures measures = Measures.ofSums(sums, eligible);
        Bars bars = Bars.of(rules, measures, eligible);
        boolean tied =
                measures.inFavour().signum() > 0 && measures.inFavour().equals(measures.against());
        boolean needsDraw = !bars.approved() || rules.edition() == Edition.FIRST;
        Optional<Integer> drawn =
                tied && bars.isLevel() && needsDraw
                        ? TieResolution.draw(rules, List.of(FOR, AGAINST))
                        : Optional.empty();
        Verdict verdict = verdict(rules, measures, bars, drawn);
        return new Decision(
                verdict,
                verdict == SUCCEEDED ? List.of(FOR) : List.of(),
                tied ? List.of(FOR, AGAINST) : List.of(),
                drawn,
                sums.scores(),
                sums.cast(),
                bars,
                Trace.NONE);
    }

    static Verdict verdict(Rules rules, Measures measures, Bars bars, Optional<Integer> drawn) {
        boolean rejection = rules.quorum().base() == QuorumBase.AGAINST;
        if (rules.provisions().survey()) {
            return SURVEY_DONE;
        }
        if (rejection == bars.quorum().holds()) {
            return rejection ? DEFEATED : NO_QUORUM;
        }
        if (bars.vetoed()) {
            return VETOED;
        }
        if (measures.inFavour().signum() > 0 && bars.approved() || drawn.equals(Optional.of(FOR))) {
            return SUCCEEDED;
        }
        boolean isTie =
                measures.inFavour().equals(measures.against())
                        && measures.inFavour().signum() > 0
                        && bars.isLevel();
        return isTie && TieResolution.isLeftAsTie(rules) ? TIED : DEFEATED;
    }
}
