package com.rechain.dao.perf.measure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The kernel's counters of a process, including all its threads.
 *
 * @param ticks CPU time, in hundredths of a second
 * @param endedChildrenTicks CPU time of its terminated child processes, in the same unit
 */
public record ProcessStat(long ticks, long endedChildrenTicks, long threads, long residentBytes) {
    private static final int USER_TICKS = 11;
    private static final int SYSTEM_TICKS = 12;
    private static final int CHILDREN_USER_TICKS = 13;
    private static final int CHILDREN_SYSTEM_TICKS = 14;
    private static final int THREADS = 17;
    private static final int RESIDENT_PAGES = 21;
    private static final int PAGE_BYTES = 4_096;

    /**
     * Reads the current counters.
     *
     * @throws IOException when the process has ended
     */
    public static ProcessStat of(long pid) throws IOException {
        return parse(Files.readString(Path.of("/proc", Long.toString(pid), "stat")));
    }

    /**
     * Parses a line of {@code /proc/<pid>/stat}. The name in parentheses may contain anything, so
     * the fields are counted from the last parenthesis.
     */
    static ProcessStat parse(String stat) {
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        return new ProcessStat(
                Long.parseLong(fields[USER_TICKS]) + Long.parseLong(fields[SYSTEM_TICKS]),
                Long.parseLong(fields[CHILDREN_USER_TICKS])
                        + Long.parseLong(fields[CHILDREN_SYSTEM_TICKS]),
                Long.parseLong(fields[THREADS]),
                Long.parseLong(fields[RESIDENT_PAGES]) * PAGE_BYTES);
    }
}
