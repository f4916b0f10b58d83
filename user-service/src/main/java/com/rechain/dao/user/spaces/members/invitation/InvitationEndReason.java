package com.rechain.dao.user.spaces.members.invitation;

/** Why an invitation ended without being answered or revoked. */
public enum InvitationEndReason {
    /** Its sender could no longer give its role. */
    SENDER_LOST_ROLE,
    /** The person has got a later one. */
    REPLACED,
    /** The person is a member by another way. */
    JOINED_OTHERWISE,
    BANNED,
    /** The person has left or was removed after it was sent. */
    MEMBERSHIP_ENDED,
    /** The person has declined another one after it was sent. */
    DECLINED_ANOTHER
}
