package com.rechain.dao.platform.runtime;

import jakarta.inject.Singleton;

/**
 * Tells whether this instance is in use. One that has had no request and no event for a while is
 * quiet: it looks for work less often, until the next one comes.
 */
@Singleton
public class Activity {
    /** The polling interval of a quiet instance; a busy one polls each second. */
    public static final int QUIET_SECONDS = 4;

    private final long quietAfter;
    private volatile long notedAt = System.nanoTime();

    public Activity(ActivityConfig config) {
        quietAfter = config.quietAfter().toNanos();
    }

    /** Notes a request or an event. */
    public void note() {
        noteAt(System.nanoTime());
    }

    /** Notes a use at an instant of {@link System#nanoTime}. */
    public void noteAt(long nanos) {
        notedAt = nanos;
    }

    public boolean isQuiet() {
        return System.nanoTime() - notedAt > quietAfter;
    }
}
