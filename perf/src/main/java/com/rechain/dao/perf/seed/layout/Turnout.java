package com.rechain.dao.perf.seed.layout;

import com.rechain.dao.perf.seed.layout.BallotPaper.ValidChoice;
import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.tally.record.EligibleVoter;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;

/** Which members vote on a proposal, when, and what they choose. */
public final class Turnout {
    private final SeedLayout layout;
    private final ElectoralRoll roll;
    private final SeededProposal proposal;
    private final int first;
    private final Duration between;

    public Turnout(SeedLayout layout, ElectoralRoll roll, SeededProposal proposal) {
        this.layout = layout;
        this.roll = roll;
        this.proposal = proposal;
        first = layout.random().below(roll.inPerson(), proposal.index(), -7);
        Instant at = layout.size().at();
        Instant until = proposal.endsAt().isBefore(at) ? proposal.endsAt() : at;
        between = Duration.between(proposal.readyAt(), until).dividedBy(proposal.votes() + 2L);
    }

    public boolean castsBallot(int member) {
        return member < roll.inPerson() && rank(member) < proposal.votes();
    }

    public ValidChoice choice(int member) {
        int index =
                layout.random()
                        .below(proposal.paper().choices().size(), proposal.index(), 10L + member);
        return proposal.paper().choices().get(index);
    }

    public Instant castAt(int member) {
        long nanos = between.toNanos() * (rank(member) + 1L);
        return proposal.readyAt().plusNanos(nanos - nanos % 1_000);
    }

    public Tally tally() {
        Tally tally = proposal.system().emptyTally(proposal.options().size());
        for (int member = 0; member < roll.size(); member++) {
            if (castsBallot(member)) {
                add(tally, member, weight(roll.voter(member)));
            }
        }
        return tally;
    }

    public void add(Tally tally, int member, BigInteger weight) {
        tally.add(choice(member).choice(), weight);
    }

    public static BigInteger weight(EligibleVoter voter) {
        return voter.ownWeight().add(voter.receivedWeight());
    }

    private int rank(int member) {
        return Math.floorMod(member - first, roll.inPerson());
    }
}
