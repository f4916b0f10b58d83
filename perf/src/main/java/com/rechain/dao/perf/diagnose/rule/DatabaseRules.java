package com.rechain.dao.perf.diagnose.rule;

import com.rechain.dao.perf.diagnose.cause.Cause;
import com.rechain.dao.perf.diagnose.cause.Finding;
import com.rechain.dao.perf.diagnose.figure.FigureComparison;
import com.rechain.dao.perf.model.ErlangC;
import java.util.Comparator;
import java.util.Locale;
import java.util.stream.Stream;

/** The rules about the counters of the database servers and their pools. */
public final class DatabaseRules {
    private DatabaseRules() {}

    /**
     * Finds table scans: ten times as many rows read without an index as in a healthy run, 100 more
     * per request, and at least 5,000 per second (polling the server's status scans some rows too).
     * Names the table if the server counts by table.
     */
    public static Stream<Finding> missingIndex(FigureComparison figures) {
        return ThresholdBreach.grown(figures, ".scanned", 10, 100)
                .filter(server -> server.current(".scanned_per_s") >= 5_000)
                .map(server ->
                        server.findingAt(
                                table(figures, server.subject()),
                                Cause.MISSING_INDEX,
                                server.evidenceLine(
                                        "rows read without an index per request, on the %s",
                                        ".scanned", ""),
                                server.evidenceLine(
                                        "rows read for each row returned", ".read_per_sent", ""),
                                server.evidenceLine(
                                        "CPU used by the database", ".cores", " cores")));
    }

    /**
     * Finds N+1 queries: a service sends twice as many statements per request as in a healthy run,
     * and at least one more. Cache misses have the same effect; then the cache finding explains
     * this one.
     */
    public static Stream<Finding> statements(FigureComparison figures) {
        return ThresholdBreach.overHealthy(figures, ".statements", 2, 1)
                .map(pool ->
                        pool.finding(
                                Cause.N_PLUS_ONE,
                                pool.evidenceLine(
                                        "statements per request of %s", ".statements", ""),
                                pool.evidenceLine(
                                        "average time of a statement", ".query_ms", " ms"),
                                pool.evidenceLine(
                                        "connections in use on average", ".pool_active", "")));
    }

    /**
     * Finds row lock waits that are five times those of a healthy run and 50 ms per second longer.
     * A batch commits in a few milliseconds, so commits cannot explain such waits.
     */
    public static Stream<Finding> rowLocks(FigureComparison figures) {
        return ThresholdBreach.grown(figures, ".lock_ms_per_s", 5, 50)
                .filter(server -> server.subject().equals("primary"))
                .map(server ->
                        server.finding(
                                Cause.ROW_LOCK_HOTSPOT,
                                server.evidenceLine(
                                        "waiting time for row locks per second",
                                        ".lock_ms_per_s",
                                        " ms"),
                                server.evidenceLine(
                                        "waits for a row lock per second", ".lock_waits", ""),
                                figures.evidenceLine(
                                        "response time of voting-service",
                                        "voting-service.served_ms",
                                        " ms")));
    }

    /**
     * Finds a pool where the mean wait for a connection is three times the healthy one and 1 ms
     * longer, about the time of a statement. The evidence includes an M/M/c estimate for a pool
     * twice as large.
     */
    public static Stream<Finding> pool(FigureComparison figures) {
        return ThresholdBreach.grown(figures, ".pool_wait_ms", 3, 1)
                .map(pool ->
                        pool.finding(
                                Cause.POOL_TOO_SMALL,
                                pool.evidenceLine(
                                        "average wait for a connection of %s",
                                        ".pool_wait_ms", " ms"),
                                pool.evidenceLine(
                                        "most connections in use at once", ".pool_size", ""),
                                pool.evidenceLine(
                                        "threads waiting on average", ".pool_awaiting", ""),
                                queue(pool)));
    }

    private static String table(FigureComparison figures, String server) {
        String scans = server + ".scan.";
        return figures.run().namesBetween(scans, "").stream()
                .max(
                        Comparator.comparingDouble(table ->
                                figures.current(scans + table) - figures.healthy(scans + table)))
                .orElse(server);
    }

    private static String queue(ThresholdBreach pool) {
        int size = Math.max(1, (int) pool.current(".pool_size"));
        double load = Math.min(pool.current(".pool_active"), 0.99 * size);
        ErlangC current = new ErlangC(size, load);
        ErlangC larger = new ErlangC(2 * size, load);
        return String.format(
                Locale.ROOT,
                "M/M/c, %.2f busy: with %d connections %s of the requests wait, with %d %s",
                load,
                size,
                FigureComparison.percent(current.waitProbability()),
                2 * size,
                FigureComparison.percent(larger.waitProbability()));
    }
}
