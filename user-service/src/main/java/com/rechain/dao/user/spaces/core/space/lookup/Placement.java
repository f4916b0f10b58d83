package com.rechain.dao.user.spaces.core.space.lookup;

import java.util.Arrays;

/** Where an operator has placed a space on the start page and in the directory. */
public enum Placement {
    BY_SIZE(0),
    FEATURED(1),
    /** The installation belongs to this space, and the start page shows no other. */
    ORGANISATION(2);

    private final int level;

    Placement(int level) {
        this.level = level;
    }

    /** The stored value. Higher levels are listed first. */
    public int level() {
        return level;
    }

    public static Placement of(int level) {
        return Arrays.stream(values())
                .filter(one -> one.level == level)
                .findFirst()
                .orElse(BY_SIZE);
    }
}
