package com.rechain.dao.user.spaces.members.invitation;

/** The state of an invitation. */
public enum InvitationState {
    PENDING,
    ACCEPTED,
    DECLINED,
    EXPIRED,
    REVOKED
}
