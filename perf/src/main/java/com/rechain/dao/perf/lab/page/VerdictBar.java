package com.rechain.dao.perf.lab.page;

import com.rechain.dao.perf.lab.result.Verdict;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** A figure as a bar, with marks at its target, warning and critical value. */
record VerdictBar(Verdict verdict) {
    private static final Map<String, String> NAMES =
            Map.of(
                    "errorPercent", "Errors",
                    "cpuPercent", "Processors",
                    "memoryPercent", "Memory",
                    "diskPercent", "Disk",
                    "networkPercent", "Network",
                    "databaseConnections", "Database connections",
                    "cacheMissPercent", "Cache misses",
                    "p95 latency", "Latency, 95th percentile",
                    "p99 latency", "Latency, 99th percentile");

    public String name() {
        String name = verdict.name();
        return NAMES.getOrDefault(name, Character.toUpperCase(name.charAt(0)) + name.substring(1));
    }

    public String style() {
        return verdict.place().name().toLowerCase(Locale.ROOT);
    }

    public String rating() {
        boolean goal = verdict.kind().equals("goal");
        return switch (verdict.place()) {
            case TARGET -> goal ? "reached" : "on target";
            case ABOVE_TARGET -> goal ? "missed" : "above target";
            case WARNING -> "warning";
            case CRITICAL -> "critical";
        };
    }

    /**
     * The position of a value in the bar, in percent. The bar ends a little after the last mark.
     */
    public double at(Double value) {
        double full = Objects.requireNonNullElse(verdict.critical(), verdict.target()) * 1.15;
        return full == 0 ? 0 : 100 * Math.clamp(value / full, 0.004, 1);
    }
}
