package com.rechain.dao.proposal.proposal.state;

/** How a vote ended, as voting-service certified it. */
public enum ProposalOutcome {
    SUCCEEDED(ProposalState.COMPLETED),
    DEFEATED(ProposalState.DEFEATED),
    NO_QUORUM(ProposalState.NO_QUORUM),
    TIED(ProposalState.TIED),
    /** Enough votes were vetoes. */
    VETOED(ProposalState.VETOED),
    /** It was a survey, which decides nothing. */
    SURVEY_DONE(ProposalState.SURVEY_DONE),
    /** The running tally and the recount differ. Nothing is decided until people have checked. */
    HELD(ProposalState.HELD);

    private final ProposalState state;

    ProposalOutcome(ProposalState state) {
        this.state = state;
    }

    /** The state of a proposal with this outcome and without actions. */
    public ProposalState state() {
        return state;
    }

    /** Whether the vote is decided. */
    public boolean isFinal() {
        return this != HELD;
    }
}
