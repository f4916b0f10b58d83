package com.rechain.dao.tally.outcome;

import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.exact.Rational;
import java.util.List;
import java.util.Optional;

/**
 * The outcome of a vote, with everything that led to it.
 *
 * @param winners the options that won, in their order, counted from 1; for a basic vote this is 1
 *     (for)
 * @param tied the options that share the lead, or that are tied for the last of several places;
 *     empty without a tie
 * @param drawn the option that was drawn, if the rules draw lots in a tie; the first, if there were
 *     several
 * @param cast all ballots together
 * @param bars the thresholds of the rules, with their numbers
 * @param trace how the scores were calculated
 */
public record Decision(
        Verdict verdict,
        List<Integer> winners,
        List<Integer> tied,
        Optional<Integer> drawn,
        List<Rational> scores,
        Count cast,
        Bars bars,
        Trace trace) {

    public Decision {
        winners = List.copyOf(winners);
        tied = List.copyOf(tied);
        scores = List.copyOf(scores);
    }

    /** The one winner, or the first of several. */
    public Optional<Integer> winner() {
        return winners.stream().findFirst();
    }

    public Arithmetic quorum() {
        return bars.quorum();
    }

    public Optional<Arithmetic> approval() {
        return bars.approval();
    }
}
