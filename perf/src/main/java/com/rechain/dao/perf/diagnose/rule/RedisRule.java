package com.rechain.dao.perf.diagnose.rule;

import com.rechain.dao.perf.diagnose.cause.Cause;
import com.rechain.dao.perf.diagnose.cause.Finding;
import com.rechain.dao.perf.diagnose.figure.FigureComparison;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds Redis calls that take four times as long as in a healthy run and 2 ms more, or whose
 * failure rate has risen by 5 points. A call normally takes a few tenths of a millisecond on one
 * machine, and 1 ms across a zone. Latency is ignored for services with few calls, because one slow
 * call would dominate the mean.
 */
public final class RedisRule implements Rule {
    private static final double MIN_RATIO = 4;
    private static final double MIN_MILLIS = 2;
    private static final double MIN_CALLS = 5;
    private static final double FAILED = 0.05;

    @Override
    public Stream<Finding> findings(FigureComparison figures) {
        return figures.run().namesBetween("", ".redis_ms").stream()
                .filter(service ->
                        isSlow(figures, service)
                                || figures.grew(service + ".redis_failed", 2, FAILED))
                .map(service -> finding(figures, service));
    }

    private static Finding finding(FigureComparison figures, String service) {
        String latency = service + ".redis_ms";
        String failures = service + ".redis_failed";
        double slowness =
                isSlow(figures, service) ? figures.excess(latency, MIN_RATIO, MIN_MILLIS) : 0;
        return new Finding(
                Cause.REDIS_SLOW,
                service,
                Math.max(slowness, figures.excess(failures, 2, FAILED)),
                List.of(
                        figures.evidenceLine(
                                "average call to Redis from " + service, latency, " ms"),
                        figures.evidenceLine("share of failed calls", failures, ""),
                        figures.evidenceLine(
                                "share of the time that Redis worked", "redis.busy", "")));
    }

    private static boolean isSlow(FigureComparison figures, String service) {
        return figures.current(service + ".redis_calls") >= MIN_CALLS
                && figures.grew(service + ".redis_ms", MIN_RATIO, MIN_MILLIS);
    }
}
