package com.rechain.dao.perf.measure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Memory of a process or of the machine in bytes, from {@code /proc}. */
public final class Memory {

    private Memory() {}

    /** Resident memory; shared pages count in full. */
    public static long resident(long pid) throws IOException {
        return field(Files.readAllLines(Path.of("/proc", Long.toString(pid), "status")), "VmRSS:");
    }

    /** Resident memory; shared pages are divided by the number of processes that share them. */
    public static long proportional(long pid) throws IOException {
        Path file = Path.of("/proc", Long.toString(pid), "smaps_rollup");
        return field(Files.readAllLines(file), "Pss:");
    }

    /** A field of {@code /proc/meminfo}, such as {@code MemTotal}. */
    public static long ofMachine(String name) throws IOException {
        return field(Files.readAllLines(Path.of("/proc/meminfo")), name + ":");
    }

    static long field(List<String> lines, String name) {
        return lines.stream()
                .filter(line -> line.startsWith(name))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) * 1024)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no " + name));
    }
}
