package com.rechain.dao.perf.measure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** CPU time, memory and throttled time of a process, from the kernel. */
public record ProcessCounters(long pid) {
    private static final Path PROC = Path.of("/proc");
    private static final Path GROUPS = Path.of("/sys/fs/cgroup");

    public Map<String, Double> read() throws IOException {
        try {
            return figures();
        } catch (NoSuchFileException _) {
            // The process has ended; a load tool does so before the last reading.
            return Map.of();
        }
    }

    private Map<String, Double> figures() throws IOException {
        Map<String, Double> figures = new HashMap<>();
        ProcessStat stat = ProcessStat.of(pid);
        figures.put("ticks", (double) stat.ticks());
        figures.put("threads", (double) stat.threads());
        figures.put("residentBytes", (double) stat.residentBytes());
        for (String line : cgroupCpuStat()) {
            String[] words = line.split(" ");
            double value = Double.parseDouble(words[1]);
            switch (words[0]) {
                case "nr_periods" -> figures.put("quotaPeriods", value);
                case "nr_throttled" -> figures.put("throttledPeriods", value);
                // cgroup v1 counts nanoseconds, v2 microseconds.
                case "throttled_time" -> figures.put("throttledMillis", value / 1e6);
                case "throttled_usec" -> figures.put("throttledMillis", value / 1e3);
                default -> {
                    // Other fields are not used.
                }
            }
        }
        return figures;
    }

    private List<String> cgroupCpuStat() throws IOException {
        for (String line : Files.readAllLines(PROC.resolve(pid + "/cgroup"))) {
            String[] parts = line.split(":", 3);
            boolean isVersion2 = parts[1].isEmpty();
            if (isVersion2 || parts[1].equals("cpu") || parts[1].equals("cpu,cpuacct")) {
                Path controller = isVersion2 ? GROUPS : GROUPS.resolve(parts[1]);
                Path stat = controller.resolve(parts[2].substring(1)).resolve("cpu.stat");
                if (Files.isReadable(stat)) {
                    return Files.readAllLines(stat);
                }
            }
        }
        return List.of();
    }
}
