package com.rechain.dao.perf.measure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import one.profiler.AsyncProfilerLoader;

/** Records CPU profiles of JVMs, as a flame graph and as collapsed stacks. */
public final class Profiler implements AutoCloseable {
    /** Samples with a timer for each thread, which works where perf events are not allowed. */
    private static final String EVENT = "ctimer";

    private final Map<String, Long> pids;
    private final Path folder;
    private final String row;

    private Profiler(Map<String, Long> pids, Path folder, String row) {
        this.pids = pids;
        this.folder = folder;
        this.row = row;
    }

    /**
     * Starts profiling; closing the result stops it and writes the files.
     *
     * @param pids process ids by name; processes that are not JVMs are skipped
     * @param folder where {@code <row>-<name>.html} and {@code .collapsed} are written
     */
    public static Profiler start(Map<String, Long> pids, Path folder, String row)
            throws IOException {
        Map<String, Long> jvms = new LinkedHashMap<>(pids);
        jvms.values().removeIf(pid -> !isJvm(pid));
        Files.createDirectories(folder);
        Profiler profiler = new Profiler(jvms, folder, row);
        for (long pid : jvms.values()) {
            AsyncProfilerLoader.executeProfiler("start", "-e", EVENT, Long.toString(pid));
        }
        return profiler;
    }

    @Override
    public void close() throws IOException {
        for (Map.Entry<String, Long> jvm : pids.entrySet()) {
            String pid = Long.toString(jvm.getValue());
            Path base = folder.resolve(row + "-" + jvm.getKey());
            // "dump" writes and continues, "stop" writes and ends.
            AsyncProfilerLoader.executeProfiler(
                    "dump", "-o", "collapsed", "-f", base + ".collapsed", pid);
            AsyncProfilerLoader.executeProfiler(
                    "stop", "-o", "flamegraph", "-f", base + ".html", pid);
        }
        System.out.println("  Profiles are in " + folder);
    }

    private static boolean isJvm(long pid) {
        try {
            return Files.readString(Path.of("/proc", Long.toString(pid), "maps"))
                    .contains("libjvm.so");
        } catch (IOException _) {
            return false;
        }
    }
}
