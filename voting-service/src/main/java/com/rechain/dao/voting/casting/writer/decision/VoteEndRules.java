package com.rechain.dao.voting.casting.writer.decision;

import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.system.EarlyEnd;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.WindowMoved;
import com.rechain.dao.voting.box.ballot.TallyRows;
import java.util.Optional;

/**
 * Decides whether new ballots end a vote early or extend it, according to the vote's rules.
 *
 * @param counted the tally without the new ballots; it is not changed
 */
public record VoteEndRules(Box box, Eligibility eligible, Tally counted) {

    /**
     * Why the end moves, or empty if it does not. An early end wins over an extension.
     *
     * @param eligibleAfter the eligibility after the new ballots, including represented voters
     */
    public Optional<WindowMoved.Reason> reasonToMove(BatchPlan plan, Eligibility eligibleAfter) {
        Tally tally = box.emptyTally();
        tally.merge(counted);
        plan.counters()
                .forEach((counter, change) -> {
                    if (counter.proposalId().equals(box.proposalId())) {
                        TallyRows.add(tally, box, counter.choice(), change);
                    }
                });
        if (!box.rules().ending().mayEndEarly()) {
            return extension(tally, eligibleAfter);
        }
        return box.system()
                .endsEarly(tally, box.choices().size(), box.rules(), eligibleAfter)
                .map(VoteEndRules::reasonFor)
                .or(() -> extension(tally, eligibleAfter));
    }

    private Optional<WindowMoved.Reason> extension(Tally tally, Eligibility eligibleAfter) {
        boolean reached = !box.hasQuorum(counted, eligible) && box.hasQuorum(tally, eligibleAfter);
        return reached && box.rules().ending().extensionSeconds() > 0
                ? Optional.of(WindowMoved.Reason.EXTENDED)
                : Optional.empty();
    }

    private static WindowMoved.Reason reasonFor(EarlyEnd end) {
        return switch (end) {
            case DECIDED -> WindowMoved.Reason.DECIDED;
            case SUPER_QUORUM -> WindowMoved.Reason.SUPER_QUORUM;
        };
    }
}
