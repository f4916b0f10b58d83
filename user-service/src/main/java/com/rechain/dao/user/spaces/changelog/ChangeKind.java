package com.rechain.dao.user.spaces.changelog;

/** What an entry of the change log is about. */
public enum ChangeKind {
    /** The weight of a member, in the smallest unit. */
    WEIGHT,
    ROLE,
    /** The version of the settings. */
    RULES,
    VISIBILITY,
    JOINING,
    /** An invitation was replaced by one to another address. The values are their ids. */
    INVITATION
}
