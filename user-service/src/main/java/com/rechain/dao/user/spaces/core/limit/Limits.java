package com.rechain.dao.user.spaces.core.limit;

import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * The limits of a space.
 *
 * @param openProposals how many proposals can be undecided at the same time
 * @param invitationsPerDay how many people can be invited in 24 hours
 */
@Schema(name = "Limits")
public record Limits(int members, int openProposals, int invitationsPerDay) {}
