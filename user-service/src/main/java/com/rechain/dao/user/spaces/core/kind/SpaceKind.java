package com.rechain.dao.user.spaces.core.kind;

import java.util.List;

/** Where the voting weights of a space come from. A space never changes its kind. */
public enum SpaceKind {
    /** The weight ledger stores a weight for each member. */
    MEMBERS,
    /** The balances of an ERC-20 token are the weights. */
    TOKEN;

    /** Returns the implementation for this kind. Every kind must have one. */
    public <T extends KindSpecific> T select(List<T> implementations) {
        for (T implementation : implementations) {
            if (implementation.kind() == this) {
                return implementation;
            }
        }
        throw new IllegalStateException("No implementation for " + this + " in " + implementations);
    }
}
