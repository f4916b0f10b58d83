package com.rechain.dao.voting.box.electorate.invitee;

/** The result of looking for the invitations that a person has accepted. */
public enum InviteeOutcome {
    /**
     * An accepted invitation is frozen in an open vote. Only the primary is sure to have the entry
     * yet.
     */
    INVITED,
    NOT_INVITED,
    /** user-service did not answer. */
    UNKNOWN
}
