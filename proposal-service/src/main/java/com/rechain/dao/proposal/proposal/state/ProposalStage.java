package com.rechain.dao.proposal.proposal.state;

/** The six stages that users see. Only for-or-against votes are accepted or rejected. */
public enum ProposalStage {
    DRAFT,
    UPCOMING,
    OPEN,
    ACCEPTED,
    REJECTED,
    CLOSED
}
