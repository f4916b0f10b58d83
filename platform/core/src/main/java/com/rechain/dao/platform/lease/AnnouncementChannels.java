package com.rechain.dao.platform.lease;

/** The names of the Redis pub/sub channels on which instances announce changes. */
public final class AnnouncementChannels {
    /** Heartbeats, shutdown notices, and announcements to all services. */
    public static final String PLATFORM = "dao:instances";

    private AnnouncementChannels() {}

    /** Invalidations and announcements within one service, and the counts of their senders. */
    public static String ofService(String service) {
        return "dao:" + service + ":invalidate";
    }

    /** Acknowledgements for one instance. */
    public static String ofInstance(String instance) {
        return "dao:instance:" + instance;
    }
}
