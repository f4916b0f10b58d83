package com.rechain.dao.perf.diagnose.rule;

import com.rechain.dao.perf.diagnose.cause.Cause;
import com.rechain.dao.perf.diagnose.cause.Finding;
import com.rechain.dao.perf.diagnose.figure.FigureComparison;
import java.util.stream.Stream;

/** The rules about memory and CPU in the code of a service. */
public final class ApplicationRules {
    private ApplicationRules() {}

    /**
     * Finds a heap that retains more memory after garbage collection in the last third of the run
     * than in the first: at least 8 MB more, and 2 KB per request. A cache grows with its keys,
     * whereas a leak grows with the requests.
     */
    public static Stream<Finding> leak(FigureComparison figures) {
        return ThresholdBreach.grown(figures, ".heap_growth_kb", 3, 8 * 1_024)
                .filter(service -> service.current(".heap_growth_kb_per_request") >= 2)
                .map(service ->
                        service.finding(
                                Cause.MEMORY_LEAK,
                                service.evidenceLine(
                                        "growth of the memory left after collections, in %s",
                                        ".heap_growth_kb", " KB"),
                                service.evidenceLine(
                                        "growth for each request",
                                        ".heap_growth_kb_per_request",
                                        " KB")));
    }

    /**
     * Finds a service that allocates four times as much per request as in a healthy run, and at
     * least 256 KB more. No response is that large, so the payload cannot explain it.
     */
    public static Stream<Finding> allocation(FigureComparison figures) {
        return ThresholdBreach.overHealthy(figures, ".alloc_kb", 4, 256)
                .map(service ->
                        service.finding(
                                Cause.ALLOCATION_STORM,
                                service.evidenceLine(
                                        "memory allocated per request of %s", ".alloc_kb", " KB"),
                                service.evidenceLine(
                                        "share of the time in garbage collections", ".gc", ""),
                                service.evidenceLine("CPU per request", ".cpu_us", " us")));
    }

    /**
     * Finds a service that uses twice as much CPU per request as in a healthy run, and at least 0.5
     * ms more. A cached response costs about 40 us and a write 300 us, so a difference of that size
     * is new work. If garbage collection is the cause, a memory finding explains this one.
     */
    public static Stream<Finding> cpu(FigureComparison figures) {
        return ThresholdBreach.overHealthy(figures, ".cpu_us", 2, 500)
                .map(service ->
                        service.finding(
                                Cause.CPU_IN_HANDLER,
                                service.evidenceLine("CPU per request of %s", ".cpu_us", " us"),
                                service.evidenceLine("CPU used", ".cores", " cores"),
                                service.evidenceLine(
                                        "share of the time in garbage collections", ".gc", ""),
                                service.evidenceLine("its response time", ".served_ms", " ms")));
    }
}
