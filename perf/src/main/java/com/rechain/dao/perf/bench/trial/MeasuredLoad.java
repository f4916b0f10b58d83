package com.rechain.dao.perf.bench.trial;

import com.rechain.dao.perf.load.LoadResult;
import com.rechain.dao.perf.measure.CpuTime;
import java.util.Locale;

/**
 * The result of a load with the CPU time that it cost.
 *
 * @param busyShare utilisation of all processors, 0 to 1, including the generator and other
 *     processes
 * @param compilerShare share of the platform's CPU time used by its compilers, 0 to 1
 */
public record MeasuredLoad(LoadResult result, CpuTime cpu, double busyShare, double compilerShare) {

    /** CPU time of all processes of the platform per request, in microseconds. */
    public double cpuMicros() {
        return cpu.microsPer(result.sent());
    }

    /** CPU time per request of each process, the most expensive first. */
    public String breakdown() {
        return cpu.breakdown(1e3 * Math.max(1, result.sent()));
    }

    public double percentileMillis(double percent) {
        return result.percentileMillis(percent);
    }

    void print(String what) {
        System.out.printf(
                Locale.ROOT,
                "    %-28s %,7.0f/s  p50 %.2f ms  p99 %.2f ms  %d failed  %.0f µs CPU (%.0f %% compiling), generator %.0f%s%n",
                what,
                result.intendedRate(),
                result.percentileMillis(50),
                result.percentileMillis(99),
                result.failed(),
                cpuMicros(),
                100 * compilerShare(),
                result.generatorMicros(),
                remark());
    }

    private String remark() {
        if (result.failed() > 0) {
            return "  " + result.statuses();
        }
        return result.heldRate() ? "" : "  not held";
    }
}
