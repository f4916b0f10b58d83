package com.rechain.dao.proposal.proposal.state;

/** A coarser {@link ProposalState} for lists. Only for/against votes are accepted or rejected. */
public enum ProposalStage {
    DRAFT,
    UPCOMING,
    OPEN,
    ACCEPTED,
    REJECTED,
    CLOSED
}
