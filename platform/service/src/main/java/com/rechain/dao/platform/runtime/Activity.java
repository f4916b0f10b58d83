package com.rechain.dao.platform.runtime;

import jakarta.inject.Singleton;

/**
 * Tells whether anybody uses this instance. One that has had no request and no event for a while is
 * quiet: it looks for work less often, until the next one comes.
 */
@Singleton
public class Activity {
    /** A quiet instance does once in so many seconds what a busy one does each second. */
    public static final int QUIET_SECONDS = 4;

    private final long quietAfter;
    private volatile long notedAt = System.nanoTime();

    public Activity(ActivityConfig config) {
        quietAfter = config.quietAfter().toNanos();
    }

    /** Notes that somebody uses this instance now. */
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
