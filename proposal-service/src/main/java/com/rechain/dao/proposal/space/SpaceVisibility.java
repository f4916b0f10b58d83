package com.rechain.dao.proposal.space;

/** Who may see a space and its proposals. */
public enum SpaceVisibility {
    /** Everyone. Its proposals are in the lists over all spaces. */
    PUBLIC,
    /** Everyone who has its URL. Its proposals are only in its own lists. */
    UNLISTED,
    /** Its members only. */
    PRIVATE
}
