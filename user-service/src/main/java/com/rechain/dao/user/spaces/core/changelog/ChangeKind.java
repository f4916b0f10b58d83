package com.rechain.dao.user.spaces.core.changelog;

/** What an entry of the change log is about. */
public enum ChangeKind {
    /** The weight of a member, in the smallest unit. */
    WEIGHT,
    ROLE,
    /** The governance settings. Values: their version numbers. */
    RULES,
    VISIBILITY,
    JOINING,
    /** An invitation was replaced by one to another email address. Values: their ids. */
    INVITATION,
    /**
     * A change to a member without an email address. Values: ADDED, FROM_INVITATION, RENAMED,
     * READDRESSED, ERASED, INVITED, TAKEN_OVER or MOVED.
     */
    ADDRESSLESS,
    /** A letter with a voting code was printed for a member: PRINTED or REPRINTED. */
    LETTER_CODE
}
