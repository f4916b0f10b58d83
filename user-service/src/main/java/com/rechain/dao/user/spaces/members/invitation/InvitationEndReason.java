package com.rechain.dao.user.spaces.members.invitation;

/** Why an invitation ended without being answered or revoked. */
public enum InvitationEndReason {
    /** Its sender is no longer allowed to grant its role. */
    SENDER_LOST_ROLE,
    /** The person received a newer invitation. */
    REPLACED,
    /** The person became a member in another way. */
    JOINED_OTHERWISE,
    BANNED,
    /** The person has left or was removed after it was sent. */
    MEMBERSHIP_ENDED,
    /** The person has declined another one after it was sent. */
    DECLINED_ANOTHER
}
