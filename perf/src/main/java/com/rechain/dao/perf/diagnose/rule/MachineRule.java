package com.rechain.dao.perf.diagnose.rule;

import com.rechain.dao.perf.diagnose.cause.Cause;
import com.rechain.dao.perf.diagnose.cause.Finding;
import com.rechain.dao.perf.diagnose.figure.FigureComparison;
import com.rechain.dao.perf.model.ErlangC;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Finds processors or a disk that were busy for 90 % of the time. Above that, a request waits
 * several times as long as it is processed (M/M/c).
 */
public final class MachineRule implements Rule {
    private static final double BUSY = 0.9;
    private static final double DIFFERENCE = 0.1;

    @Override
    public Stream<Finding> findings(FigureComparison figures) {
        return Stream.concat(processors(figures), disk(figures));
    }

    private static Stream<Finding> processors(FigureComparison figures) {
        double busy = figures.current("host.cpu");
        // If the CPUs are as busy in a healthy run, the machine is shared and nothing has changed.
        if (busy < BUSY || !figures.grew("host.cpu", 1, DIFFERENCE)) {
            return Stream.empty();
        }
        int processors = Math.max(1, (int) figures.current("host.processors"));
        double wait = new ErlangC(processors, Math.min(0.99, busy) * processors).meanWait();
        return Stream.of(
                new Finding(
                        Cause.MACHINE_FULL,
                        "machine",
                        busy / BUSY,
                        List.of(
                                figures.evidenceLine("processors busy", "host.cpu", ""),
                                String.format(
                                        Locale.ROOT,
                                        "M/M/%d at that utilisation: a request waits %.1f times"
                                                + " as long as it is processed",
                                        processors,
                                        wait),
                                figures.evidenceLine("requests per second", "requests", ""),
                                curve(figures))));
    }

    private static String curve(FigureComparison figures) {
        return figures.run().has("curve.limit")
                ? "scalability law fitted to the run: at most %s/s at any load"
                        .formatted(FigureComparison.number(figures.current("curve.limit")))
                : "the rate varied too little to fit a scalability law";
    }

    private static Stream<Finding> disk(FigureComparison figures) {
        if (!figures.grew("host.disk", 1.5, 0.2) || figures.current("host.disk") < BUSY) {
            return Stream.empty();
        }
        return Stream.of(
                new Finding(
                        Cause.DISK_BUSY,
                        "machine",
                        figures.current("host.disk") / BUSY,
                        List.of(
                                figures.evidenceLine(
                                        "share of the time that the busiest disk worked",
                                        "host.disk",
                                        ""),
                                figures.evidenceLine(
                                        "fsyncs per second on the primary",
                                        "primary.fsyncs",
                                        ""))));
    }
}
