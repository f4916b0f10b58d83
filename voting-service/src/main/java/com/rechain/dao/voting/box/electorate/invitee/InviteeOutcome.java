package com.rechain.dao.voting.box.electorate.invitee;

/** The result of looking for the invitations that a person has accepted. */
public enum InviteeOutcome {
    /** The person's accepted invitation counts in an open vote. Replicas may lack the entry. */
    INVITED,
    NOT_INVITED,
    /** user-service did not answer. */
    UNKNOWN
}
