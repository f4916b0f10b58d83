package com.rechain.dao.perf.diagnose.rule;

import com.rechain.dao.perf.diagnose.cause.Cause;
import com.rechain.dao.perf.diagnose.cause.Finding;
import com.rechain.dao.perf.diagnose.figure.FigureComparison;
import com.rechain.dao.services.ServiceName;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;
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
        UnaryOperator<String> responseTime = instance -> prefix + instance + ".served_ms";
        List<String> instances =
                figures.run().namesBetween(prefix, ".served_ms").stream()
                        .filter(instance -> figures.current(responseTime.apply(instance)) > 0)
                        .sorted(
                                Comparator.comparingDouble(
                                        instance -> figures.current(responseTime.apply(instance))))
                        .toList();
        if (instances.size() < 2) {
            return Stream.empty();
        }
        String fastest = instances.getFirst();
        String slowest = instances.getLast();
        double fastestMillis = figures.current(responseTime.apply(fastest));
        double slowestMillis = figures.current(responseTime.apply(slowest));
        if (slowestMillis < MIN_RATIO * fastestMillis
                || slowestMillis - fastestMillis < MIN_MILLIS) {
            return Stream.empty();
        }
        double threshold = Math.max(MIN_RATIO * fastestMillis, fastestMillis + MIN_MILLIS);
        List<String> evidence =
                Stream.of(slowest, fastest)
                        .map(one ->
                                figures.evidenceLine(
                                        "response time of " + one, responseTime.apply(one), " ms"))
                        .toList();
        return Stream.of(
                new Finding(Cause.INSTANCE_SLOW, slowest, slowestMillis / threshold, evidence));
    }
}
