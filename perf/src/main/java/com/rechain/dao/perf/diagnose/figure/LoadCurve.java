package com.rechain.dao.perf.diagnose.figure;

import com.rechain.dao.perf.model.ScalabilityLaw;
import com.rechain.dao.perf.observe.ObservationWindow;
import java.util.List;
import java.util.Optional;

/**
 * Fits the scalability law to a run, with one point per second: the gateway's throughput against
 * the number of requests in the system, which is the sum of the response times in that second
 * (Little's law).
 */
final class LoadCurve {
    private static final String GATEWAY = "gateway-1";
    private static final String SERVED = "http_server_requests_seconds";
    private static final int MIN_SECONDS = 10;
    private static final double SPREAD = 2;

    private LoadCurve() {}

    /** The fitted law; empty if there are too few points or the load hardly varied. */
    static Optional<ScalabilityLaw> of(ObservationWindow window) {
        List<ScalabilityLaw.Point> points =
                window.steps().stream()
                        .map(LoadCurve::point)
                        .filter(point -> point.perSecond() > 0 && point.n() >= 1)
                        .toList();
        double minConcurrency =
                points.stream().mapToDouble(ScalabilityLaw.Point::n).min().orElse(1);
        double maxConcurrency =
                points.stream().mapToDouble(ScalabilityLaw.Point::n).max().orElse(1);
        return points.size() < MIN_SECONDS || maxConcurrency < SPREAD * minConcurrency
                ? Optional.empty()
                : Optional.of(ScalabilityLaw.fit(points));
    }

    private static ScalabilityLaw.Point point(ObservationWindow second) {
        double seconds = Math.max(0.1, second.seconds());
        return new ScalabilityLaw.Point(
                second.delta(GATEWAY, SERVED + "_sum") / seconds,
                second.delta(GATEWAY, SERVED + "_count") / seconds);
    }
}
