package com.rechain.dao.user.spaces.core.space.lookup;

/** The status of a space. There is only one: a closed space stays ACTIVE. */
public enum SpaceStatus {
    ACTIVE
}
