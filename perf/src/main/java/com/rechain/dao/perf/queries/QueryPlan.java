package com.rechain.dao.perf.queries;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A query plan from {@code EXPLAIN} of MariaDB or MySQL.
 *
 * @param tables tables by the names that the statement uses
 */
record QueryPlan(List<Step> steps, Map<String, String> tables) {
    /** For smaller tables a scan is the best plan. */
    static final long MAX_SCANNABLE_ROWS = 100;

    /** A list of proposals may read a few partitions, but no statement should read all. */
    private static final int MAX_PARTITIONS = 8;

    QueryPlan {
        steps = List.copyOf(steps);
        tables = Map.copyOf(tables);
    }

    /** One row of {@code EXPLAIN}; missing fields are empty. */
    record Step(String table, String access, String key, String partitions, String extra) {}

    /**
     * The problems of the plan.
     *
     * @param sizes number of rows by table
     * @param examined number of rows that the statement read
     */
    List<String> findings(Map<String, Long> sizes, long examined) {
        List<String> findings = new ArrayList<>();
        for (Step step : steps) {
            String table = tables.getOrDefault(step.table(), step.table());
            long rows = sizes.getOrDefault(table, 0L);
            boolean big = rows > MAX_SCANNABLE_ROWS;
            if (big && step.access().equalsIgnoreCase("ALL")) {
                findings.add("full scan of " + table);
            }
            if (big && step.access().equals("index") && examined * 2 > rows) {
                findings.add("full scan of index %s of %s".formatted(step.key(), table));
            }
            int parts = step.partitions().isEmpty() ? 1 : step.partitions().split(",", -1).length;
            if (parts > MAX_PARTITIONS) {
                findings.add("%d partitions of %s".formatted(parts, table));
            }
            if (step.extra().contains("filesort")) {
                findings.add("filesort at " + table);
            }
        }
        return findings;
    }

    /** The indexes that it uses, as {@code table.index}. */
    SortedSet<String> indexes() {
        SortedSet<String> indexes = new TreeSet<>();
        for (Step step : steps) {
            for (String key : step.key().split(",", -1)) {
                if (!key.isBlank()) {
                    indexes.add(
                            tables.getOrDefault(step.table(), step.table()) + "." + key.strip());
                }
            }
        }
        return indexes;
    }

    /** The access to each table, in one line. */
    String line() {
        List<String> parts = new ArrayList<>();
        for (Step step : steps) {
            String key = step.key().isEmpty() ? "" : " " + step.key();
            parts.add(step.table() + " " + step.access() + key);
        }
        return String.join(", ", parts);
    }
}
