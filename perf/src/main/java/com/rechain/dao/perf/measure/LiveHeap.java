package com.rechain.dao.perf.measure;

import com.rechain.dao.perf.cli.Programs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/**
 * The peak heap use of another local JVM after full collections. Each sample pauses that JVM, so do
 * not measure times while sampling.
 */
public final class LiveHeap {
    private static final Path JCMD = Path.of(System.getProperty("java.home"), "bin", "jcmd");

    private final long pid;
    private long peak;

    public LiveHeap(long pid) {
        this.pid = pid;
    }

    public void sample() {
        try {
            // The histogram ends with the bytes of all live objects.
            String histogram = Programs.run(JCMD, pid, "GC.class_histogram");
            peak =
                    Math.max(
                            peak,
                            Long.parseLong(histogram.substring(histogram.lastIndexOf(' ') + 1)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public double peakMegabytes() {
        return peak / 1e6;
    }
}
