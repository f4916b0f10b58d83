package com.rechain.dao.user.spaces.members.invitation;

/** How an invitation identifies its recipient. */
public enum InvitationKind {
    ACCOUNT,
    /** An e-mail address. It is for the person who proves to read its mail. */
    ADDRESS,
    /** A link. It is for everyone who has it. */
    LINK
}
