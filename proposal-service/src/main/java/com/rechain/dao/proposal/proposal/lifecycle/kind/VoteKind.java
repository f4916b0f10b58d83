package com.rechain.dao.proposal.proposal.lifecycle.kind;

import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.proposal.proposal.ProposalRow;
import com.rechain.dao.proposal.proposal.state.ProposalOutcome;
import java.time.Instant;
import java.util.Optional;

/** The behaviour that differs between kinds of vote. The defaults suit an ordinary vote. */
public interface VoteKind {
    boolean appliesTo(ProposalRow vote);

    /** Whether other services get this type of event about the vote. */
    default boolean sendsEvent(ProposalRow vote, String type) {
        return true;
    }

    /** Whether the author may cancel the vote before it begins, without a role in the space. */
    default boolean authorMayCancel() {
        return true;
    }

    /** The reason if the vote cannot be canceled through its proposal now; otherwise empty. */
    default Optional<String> cancelRefusal(ProposalRow vote, Instant now) {
        return Optional.empty();
    }

    /** The error if moderators may not reopen the vote's discussion; otherwise empty. */
    default Optional<Problem> discussionRefusal(ProposalRow vote) {
        return Optional.empty();
    }

    /** Handles a final result. Each callback runs in the transaction that stores its change. */
    void onDecided(ProposalRow vote, ProposalOutcome outcome, CertifiedResult result);

    default void onCanceled(ProposalRow vote) {}

    default void onCandidateWithdrawn(ProposalRow vote, String candidate) {}
}
