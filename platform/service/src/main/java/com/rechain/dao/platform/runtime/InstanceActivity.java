package com.rechain.dao.platform.runtime;

import jakarta.inject.Singleton;

/**
 * Tracks whether this instance is in use. After a while without requests or events it is quiet, and
 * polls for work less often until the next one arrives.
 */
@Singleton
public class InstanceActivity {
    /** The polling interval of a quiet instance; a busy one polls each second. */
    public static final int QUIET_SECONDS = 4;

    private final long quietAfterNanos;
    private volatile long lastUsedAt = System.nanoTime();

    public InstanceActivity(ActivityConfig config) {
        quietAfterNanos = config.quietAfter().toNanos();
    }

    public void recordUse() {
        recordUseAt(System.nanoTime());
    }

    /** Records activity at a time from {@link System#nanoTime}. */
    public void recordUseAt(long nanos) {
        lastUsedAt = nanos;
    }

    public boolean isQuiet() {
        return System.nanoTime() - lastUsedAt > quietAfterNanos;
    }
}
