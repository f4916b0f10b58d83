package com.rechain.dao.platform.lease;

/** The instances that receive an announcement (a change published through Redis). */
public enum Audience {
    /** All instances of the sender's service. */
    SERVICE,
    /** All instances of all services. */
    PLATFORM
}
