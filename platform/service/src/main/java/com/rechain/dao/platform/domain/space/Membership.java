package com.rechain.dao.platform.domain.space;

/** Whether a user is a member of a space. */
public sealed interface Membership {
    /** An active member. */
    record Member(SpaceRole role) implements Membership {}

    /** Not a member, or the space does not exist. */
    record NotMember() implements Membership {}

    /** user-service gave no clear response. */
    record Unknown() implements Membership {}
}
