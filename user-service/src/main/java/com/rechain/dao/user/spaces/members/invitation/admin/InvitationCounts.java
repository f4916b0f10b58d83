package com.rechain.dao.user.spaces.members.invitation.admin;

import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** How many invitations of a space are in each state. */
@Schema(name = "InvitationCounts")
record InvitationCounts(
        int pending,
        int accepted,
        int declined,
        int expired,
        int revoked,
        @Schema(description = "Those of the pending and expired ones that have a mailProblem")
                int undelivered) {}
