package com.rechain.dao.platform.storage.announce;

/** The instances that an announcement is for. */
public enum Audience {
    /** All instances of the sender's service. */
    SERVICE,
    /** All instances of all services. */
    PLATFORM
}
