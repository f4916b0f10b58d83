package com.rechain.dao.platform.storage.announce;

/** Receives announcements: changes that instances publish through Redis, for their caches. */
@FunctionalInterface
public interface AnnouncementListener {
    /** Applies one announcement, or ignores it. It may come twice. Must not block. */
    void onAnnouncement(String announcement);

    /** Called after a lost announcement, and after each new subscription. Must not block. */
    default void onGap() {}

    /** Called after each new subscription, which may be to another server. Must not block. */
    default void onSubscribed() {}

    /** Called once a second, on a thread that may block for a moment. */
    default void everySecond() {}
}
