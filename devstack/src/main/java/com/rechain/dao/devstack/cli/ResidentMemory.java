package com.rechain.dao.devstack.cli;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The resident memory of a process, from {@code /proc}, or from {@code ps} where that is missing.
 */
final class ResidentMemory {

    private ResidentMemory() {}

    static long residentMebibytes(ProcessHandle process) {
        try {
            return parse(
                    Files.readAllLines(Path.of("/proc", Long.toString(process.pid()), "status")));
        } catch (IOException _) {
            return fromPs(process);
        }
    }

    /** Reads the memory in MiB with {@code ps}; 0 if the process has just ended. */
    static long fromPs(ProcessHandle process) {
        ProcessBuilder ps =
                new ProcessBuilder("ps", "-o", "rss=", "-p", Long.toString(process.pid()));
        try (BufferedReader output = ps.start().inputReader()) {
            return Long.parseLong(output.readAllAsString().strip()) / 1024;
        } catch (IOException | NumberFormatException _) {
            return 0;
        }
    }

    static long parse(List<String> status) {
        return status.stream()
                .filter(line -> line.startsWith("VmRSS:"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1024)
                .findFirst()
                .orElse(0);
    }
}
