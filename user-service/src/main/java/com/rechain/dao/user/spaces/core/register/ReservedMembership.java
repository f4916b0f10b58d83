package com.rechain.dao.user.spaces.core.register;

import java.util.UUID;

/**
 * A membership that is reserved for an invited email address. The member cannot sign in yet; the
 * owner of that address can take the membership over.
 *
 * @param invitationId the invitation to that address, which counts as accepted by this member
 * @param mailbox the normalized email address
 */
public record ReservedMembership(UUID spaceId, UUID memberId, UUID invitationId, String mailbox) {}
