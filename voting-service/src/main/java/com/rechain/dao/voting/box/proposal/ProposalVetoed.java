package com.rechain.dao.voting.box.proposal;

import java.util.UUID;

/** The part of proposal.vetoed.v1 that a box needs. */
public record ProposalVetoed(UUID proposalId) {}
