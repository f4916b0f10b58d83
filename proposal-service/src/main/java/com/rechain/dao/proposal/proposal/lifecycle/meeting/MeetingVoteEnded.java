package com.rechain.dao.proposal.proposal.lifecycle.meeting;

import com.rechain.dao.proposal.proposal.Cancellation;
import com.rechain.dao.proposal.proposal.ProposalRow;
import com.rechain.dao.proposal.proposal.content.VotingSystems;
import com.rechain.dao.proposal.proposal.content.Wording;
import com.rechain.dao.proposal.proposal.draft.ContentCheck;
import com.rechain.dao.proposal.proposal.lifecycle.kind.CertifiedResult;
import com.rechain.dao.proposal.proposal.state.ProposalOutcome;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** How a vote of a meeting has ended: decided, without ballots, or canceled. May arrive twice. */
public record MeetingVoteEnded(UUID proposalId, End end) {

    /** The end of a vote that has a final result. */
    public static MeetingVoteEnded of(
            ProposalRow vote, ProposalOutcome outcome, CertifiedResult result) {
        Wording first = vote.wording();
        Wording second =
                result.runoff(VotingSystems.rulesOf(first), outcome)
                        .map(runoff -> runoff.wording(first, Duration.ZERO, first.endsAt()))
                        .orElse(null);
        boolean hasOptions = !first.choices().equals(ContentCheck.BASIC_CHOICES);
        List<String> winners = hasOptions ? result.winnersAmong(first.choices()) : List.of();
        return new MeetingVoteEnded(
                vote.id(),
                result.decidesNothing(outcome)
                        ? new Empty(outcome.name())
                        : new Decided(outcome.name(), winners, second));
    }

    /** The ways in which a vote can end. */
    public sealed interface End {}

    /**
     * The vote has a result.
     *
     * @param winners the winning choices; empty for a for/against vote
     * @param secondRound the content and rules of the runoff; null if none is needed
     */
    public record Decided(String outcome, List<String> winners, @Nullable Wording secondRound)
            implements End {}

    /** The vote has a result, but no ballot was cast. */
    public record Empty(String outcome) implements End {}

    /** The vote was canceled, and has no result. */
    public record Canceled(Cancellation cancellation) implements End {}
}
