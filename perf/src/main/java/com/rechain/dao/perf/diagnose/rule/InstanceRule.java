package com.rechain.dao.perf.diagnose.rule;

import com.rechain.dao.perf.diagnose.cause.Cause;
import com.rechain.dao.perf.diagnose.cause.Finding;
import com.rechain.dao.perf.diagnose.figure.FigureComparison;
import com.rechain.dao.services.ServiceName;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds an instance whose response time is three times that of the fastest instance of its service,
 * and 4 ms longer. All instances get the same mix of requests, so the cause is the instance itself.
 */
public final class InstanceRule implements Rule {
    private static final double MIN_RATIO = 3;
    private static final double MIN_MILLIS = 4;

    @Override
    public Stream<Finding> findings(FigureComparison figures) {
        return ServiceName.texts().stream().flatMap(service -> findings(figures, service));
    }

    private static Stream<Finding> findings(FigureComparison figures, String service) {
        String prefix = service + ".instance.";
        List<String> instances =
                figures.run().between(prefix, ".served_ms").stream()
                        .filter(instance -> figures.current(prefix + instance + ".served_ms") > 0)
                        .sorted(
                                Comparator.comparingDouble(instance ->
                                        figures.current(prefix + instance + ".served_ms")))
                        .toList();
        if (instances.size() < 2) {
            return Stream.empty();
        }
        double quickest = figures.current(prefix + instances.getFirst() + ".served_ms");
        double slowest = figures.current(prefix + instances.getLast() + ".served_ms");
        if (slowest < MIN_RATIO * quickest || slowest - quickest < MIN_MILLIS) {
            return Stream.empty();
        }
        return Stream.of(
                new Finding(
                        Cause.INSTANCE_SLOW,
                        instances.getLast(),
                        slowest / Math.max(MIN_RATIO * quickest, quickest + MIN_MILLIS),
                        List.of(
                                figures.sentence(
                                        "response time of " + instances.getLast(),
                                        prefix + instances.getLast() + ".served_ms",
                                        " ms"),
                                figures.sentence(
                                        "response time of " + instances.getFirst(),
                                        prefix + instances.getFirst() + ".served_ms",
                                        " ms"))));
    }
}
