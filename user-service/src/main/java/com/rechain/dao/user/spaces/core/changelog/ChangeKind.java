package com.rechain.dao.user.spaces.core.changelog;

/** What an entry of the change log is about. */
public enum ChangeKind {
    /** The weight of a member, in the smallest unit. */
    WEIGHT,
    ROLE,
    /** The version of the settings. */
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
    /** The code of a member's letter: PRINTED or REPRINTED. */
    LETTER_CODE
}
