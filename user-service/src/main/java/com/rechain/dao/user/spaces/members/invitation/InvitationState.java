package com.rechain.dao.user.spaces.members.invitation;

/** What has become of an invitation. */
public enum InvitationState {
    PENDING,
    ACCEPTED,
    DECLINED,
    EXPIRED,
    REVOKED
}
