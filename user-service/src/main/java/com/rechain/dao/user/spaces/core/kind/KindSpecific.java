package com.rechain.dao.user.spaces.core.kind;

/** Behaviour that has one implementation for each kind of space. */
public interface KindSpecific {
    /** The kind of space that this implementation serves. */
    default SpaceKind kind() {
        return SpaceKind.MEMBERS;
    }
}
