package com.rechain.dao.perf.seed.layout;

import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.tally.outcome.Verdict;

/**
 * Decides how each seeded vote ends. The outcome is part of the proposal, so it must be known
 * before the ballots are written.
 */
public final class SeededOutcomes {
    private final SeedLayout layout;
    private int space;
    private ElectoralRoll roll;

    public SeededOutcomes(SeedLayout layout) {
        this.layout = layout;
        roll = new ElectoralRoll(layout, space);
    }

    /** The electoral roll of a space. Caches only the last one, so call it space by space. */
    public ElectoralRoll roll(int wanted) {
        if (wanted != space) {
            roll = new ElectoralRoll(layout, wanted);
            space = wanted;
        }
        return roll;
    }

    public Verdict of(SeededProposal proposal) {
        ElectoralRoll voters = roll(proposal.space());
        Tally tally = new Turnout(layout, voters, proposal).tally();
        return proposal.system()
                .decide(tally, proposal.options().size(), proposal.rules(), voters.eligible())
                .verdict();
    }
}
