package com.rechain.dao.user.spaces.core.register;

import java.util.UUID;

/**
 * The membership of a person without an account, reserved for an invited email address. The owner
 * of that address can take it over. An address shared with another member reserves nothing.
 *
 * @param invitationId the invitation to that address, which counts as accepted by this member
 */
public record KeptMembership(UUID spaceId, UUID memberId, UUID invitationId, String mailbox) {}
