package com.rechain.dao.user.spaces.core.register;

import java.util.UUID;

/**
 * The membership of a member without an account, which the reader of an invited address can take
 * over. An address that is only shared with another member has none.
 *
 * @param invitationId the invitation to that address, which counts as accepted by this member
 */
public record KeptMembership(UUID spaceId, UUID memberId, UUID invitationId, String mailbox) {}
