package com.rechain.dao.tally.system;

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
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import java.util.List;
import java.util.Optional;

/**
 * A vote with the options of {@link Basic} that passes unless enough weight is against. The base of
 * its quorum is always AGAINST: the quorum says how much an objection needs, as in Agora's
 * optimistic votes and Snapshot's "rejection". Without any ballot the proposal passes.
 */
public record Optimistic() implements VotingSystem, SecretSystem {

    private static final Basic BALLOTS = new Basic();

    @Override
    public SystemName name() {
        return SystemName.OPTIMISTIC;
    }

    @Override
    public Parsed<Integer> checkOptions(int options, Rules rules) {
        return BALLOTS.checkOptions(options, rules);
    }

    @Override
    public BallotCheck check(JsonNode choice, int options, Rules rules) {
        return BALLOTS.check(choice, options, rules);
    }

    @Override
    public Tally emptyTally(int options) {
        return BALLOTS.emptyTally(options);
    }

    @Override
    public Arithmetic quorum(Tally tally, Rules rules, Eligibility eligible) {
        return BALLOTS.quorum(tally, rules, eligible);
    }

    @Override
    public Optional<EarlyEnd> endsEarly(
            Tally tally, int options, Rules rules, Eligibility eligible) {
        return EarlyDecision.ofObjection(rules, Measures.ofBasic((OptionTally) tally, eligible));
    }

    @Override
    public Decision decide(Tally tally, int options, Rules rules, Eligibility eligible) {
        return decide(((OptionTally) tally).sums(), rules, eligible);
    }

    @Override
    public Decision decide(Sums sums, Rules rules, Eligibility eligible) {
        Arithmetic objection = Arithmetic.quorum(rules.quorum(), Measures.ofSums(sums, eligible));
        Verdict verdict = verdict(rules, objection);
        return new Decision(
                verdict,
                verdict == Verdict.SUCCEEDED ? List.of(Basic.FOR) : List.of(),
                List.of(),
                Optional.empty(),
                sums.scores(),
                sums.cast(),
                Bars.of(objection),
                Trace.NONE);
    }

    private static Verdict verdict(Rules rules, Arithmetic objection) {
        if (rules.provisions().survey()) {
            return Verdict.SURVEY_DONE;
        }
        return objection.holds() ? Verdict.DEFEATED : Verdict.SUCCEEDED;
    }
}
