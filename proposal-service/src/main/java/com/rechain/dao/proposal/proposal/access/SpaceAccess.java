package com.rechain.dao.proposal.proposal.access;

/** Whether a user may see the published proposals of a space. */
public enum SpaceAccess {
    /** Everyone may see them. */
    OPEN,
    /** The user may see them as a member. */
    MEMBERS,
    /** The user may not see them, or there is no such space. */
    HIDDEN,
    /** The user's membership cannot be checked right now. Deny access. */
    UNKNOWN
}
