package com.rechain.dao.user.spaces.core.space.lookup;

/** Whether a space is in use. */
public enum SpaceStatus {
    ACTIVE
}
