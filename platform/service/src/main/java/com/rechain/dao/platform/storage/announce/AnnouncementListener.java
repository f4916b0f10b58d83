package com.rechain.dao.platform.storage.announce;

/** Receives announcements: changes that instances publish through Redis, for their caches. */
@FunctionalInterface
public interface AnnouncementListener {
    /** Applies one announcement, or ignores it. It may come twice. Must not block. */
    void onAnnouncement(String announcement);

    /** Called after a gap in which announcements may have been missed. Must not block. */
    default void onGap() {}

    /** Called once a second, on a thread that may block for a moment. */
    default void everySecond() {}
}
