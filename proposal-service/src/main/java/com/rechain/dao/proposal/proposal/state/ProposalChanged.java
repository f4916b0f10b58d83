package com.rechain.dao.proposal.proposal.state;

import java.util.UUID;

/**
 * A CDI event, fired in the transaction that changes a proposal. To see only committed changes,
 * observe it with {@code AFTER_SUCCESS}.
 */
public record ProposalChanged(UUID proposalId, UUID spaceId, Transition transition) {}
