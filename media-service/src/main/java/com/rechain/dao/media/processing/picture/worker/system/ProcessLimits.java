package com.rechain.dao.media.processing.picture.worker.system;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Drops the privileges of the process that decodes pictures, so that an exploit in a picture can do
 * little. Linux only; elsewhere just the service's timeout applies.
 */
public final class ProcessLimits {
    private static final int RLIMIT_FSIZE = 1;
    private static final int RLIMIT_DATA = 2;
    private static final int RLIMIT_CORE = 4;
    private static final int NO_NEW_PRIVILEGES = 38;
    private static final int NICE = 10;
    private static final Path SESSION_PRIORITY = Path.of("/proc/self/autogroup");

    private final NativeLibrary libc = NativeLibrary.standard();
    private final boolean isLinux = System.getProperty("os.name").equals("Linux");

    /**
     * Lowers the priority of this thread and of those started later, so that voting comes first.
     *
     * <p>Linux may divide processor time between sessions first, so this process gets a session of
     * its own with the same low priority.
     */
    public void lowerPriority() {
        if (!isLinux) {
            return;
        }
        libc.call("nice", 1, NICE);
        libc.call("setsid", 0);
        if (Files.isWritable(SESSION_PRIORITY)) {
            try {
                Files.writeString(SESSION_PRIORITY, Integer.toString(NICE));
            } catch (IOException ignored) {
                // This kernel has no autogroups, so nice is enough.
            }
        }
    }

    /**
     * Applies the limits. They can't be undone.
     *
     * @param memory how many bytes the process may allocate, on the heap of Java and outside
     */
    public void apply(long memory) {
        if (isLinux) {
            limit(RLIMIT_DATA, memory);
            // Forbids writing files, including core dumps.
            limit(RLIMIT_FSIZE, 0);
            limit(RLIMIT_CORE, 0);
            libc.call("prctl", 1, NO_NEW_PRIVILEGES, 1L, 0L, 0L, 0L);
        }
    }

    /** Returns unused memory to the system while the worker is idle. */
    public void freeMemory() {
        System.gc();
        if (isLinux) {
            libc.call("malloc_trim", 1, 0L);
        }
    }

    private void limit(int resource, long value) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment limit = arena.allocateFrom(JAVA_LONG, value, value);
            if (libc.call("setrlimit", 2, resource, limit) != 0) {
                throw new IllegalStateException("Failed to limit resource " + resource);
            }
        }
    }
}
