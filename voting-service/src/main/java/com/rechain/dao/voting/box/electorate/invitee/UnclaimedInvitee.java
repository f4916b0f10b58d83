package com.rechain.dao.voting.box.electorate.invitee;

import java.util.UUID;

/**
 * An invitee of a vote who is not linked to an account yet.
 *
 * @param invitationId one of the person's frozen invitations; only other services may see it
 */
public record UnclaimedInvitee(UUID id, UUID invitationId, String weight) {}
