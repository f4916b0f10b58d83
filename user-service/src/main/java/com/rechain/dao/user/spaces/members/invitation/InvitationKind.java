package com.rechain.dao.user.spaces.members.invitation;

/** How an invitation identifies its recipient. */
public enum InvitationKind {
    ACCOUNT,
    /** An email address. The invitation is for the person who proves access to it. */
    ADDRESS,
    /** An open link that anyone can use. */
    LINK
}
