package com.rechain.dao.platform.lease;

/** The instances that an announcement is for. */
public enum Audience {
    /** All instances of the sender's service. */
    SERVICE,
    /** All instances of all services. */
    PLATFORM
}
