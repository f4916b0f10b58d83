package com.rechain.dao.proposal.space;

/** The result of looking for a space in the directory of this service. */
public sealed interface DirectoryLookup {
    /** The space exists. */
    record Known(SpaceReference space) implements DirectoryLookup {}

    /** There is no such space. */
    record NoSuchSpace() implements DirectoryLookup {}

    /** The space is not stored here yet, and user-service gave no clear response. */
    record Unknown() implements DirectoryLookup {}
}
