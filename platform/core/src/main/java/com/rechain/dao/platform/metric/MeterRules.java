package com.rechain.dao.platform.metric;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.core.instrument.config.MeterFilterReply;
import io.micrometer.core.instrument.distribution.DistributionStatisticConfig;
import java.util.Map;
import java.util.stream.DoubleStream;

/**
 * Adds the label {@code application} to every meter, masks possible secrets in path labels, and
 * adds histogram buckets where alerts and dashboards need percentiles. The bucket bounds are the
 * target response times, so the share of requests within a target is exact, not estimated.
 */
public final class MeterRules implements MeterFilter {
    // Contains every target, warning and critical value for response times.
    private static final double[] RESPONSES =
            millis(
                    5, 10, 25, 50, 100, 200, 300, 400, 500, 600, 800, 1000, 1200, 1600, 2000, 5000,
                    10_000);
    private static final double[] STATEMENTS =
            millis(1, 2, 5, 10, 25, 50, 100, 250, 500, 1000, 5000);
    private static final double[] LOOKUPS = millis(0.01, 0.1, 1, 5, 10, 50, 100, 250, 1000);
    private static final double[] STALENESS = millis(1, 5, 10, 50, 100, 250, 500, 1000, 2000, 5000);
    private static final double[] AGES = millis(100, 250, 500, 1000, 2000, 5000);

    // Core Web Vitals (LCP, INP, CLS): good up to 2.5 s, 200 ms and 0.1, and poor above 4 s, 500 ms
    // and 0.25.
    private static final double[] PAINTS =
            millis(500, 800, 1000, 1200, 1500, 2000, 2500, 3000, 4000, 6000, 10_000, 30_000);
    private static final double[] INTERACTIONS =
            millis(25, 50, 100, 150, 200, 300, 400, 500, 1000, 2000, 5000);
    private static final double[] SHIFTS = {0.01, 0.025, 0.05, 0.1, 0.15, 0.25, 0.5, 1};

    private static final Map<String, double[]> BOUNDS =
            Map.ofEntries(
                    Map.entry("http.server.requests", RESPONSES),
                    Map.entry("http.client.requests", RESPONSES),
                    Map.entry("dao.gateway.attempts", RESPONSES),
                    Map.entry("dao.browser.calls", RESPONSES),
                    Map.entry("dao.browser.largest.paint", PAINTS),
                    Map.entry("dao.browser.interaction.delay", INTERACTIONS),
                    Map.entry("dao.browser.layout.shift", SHIFTS),
                    Map.entry("dao.database.query", STATEMENTS),
                    Map.entry("dao.ballots.transaction", STATEMENTS),
                    Map.entry("dao.cache.get", LOOKUPS),
                    Map.entry("dao.cache.staleness", STALENESS),
                    Map.entry("dao.redis.call", LOOKUPS),
                    Map.entry("dao.tally.age", AGES),
                    Map.entry("dao.streams.delay", AGES));

    private static final String PATH = "uri";

    private final Tag application;

    /**
     * @param application the name of the process, the same for all its instances
     */
    public MeterRules(String application) {
        this.application = Tag.of("application", application);
    }

    @Override
    public Meter.Id map(Meter.Id id) {
        Tags tags = Tags.of(application).and(id.getTags());
        String path = id.getTag(PATH);
        return id.replaceTags(path == null ? tags : tags.and(PATH, PathLabel.of(path)));
    }

    /**
     * Drops the gauges of Vert.x clients. Quarkus registers them again for each connection pool, so
     * they would show only the first pool, and Micrometer would warn.
     */
    @Override
    public MeterFilterReply accept(Meter.Id id) {
        return id.getType() == Meter.Type.GAUGE && id.getTag("clientName") != null
                ? MeterFilterReply.DENY
                : MeterFilterReply.NEUTRAL;
    }

    @Override
    public DistributionStatisticConfig configure(Meter.Id id, DistributionStatisticConfig config) {
        double[] bounds = BOUNDS.get(id.getName());
        return bounds == null
                ? config
                : DistributionStatisticConfig.builder()
                        .serviceLevelObjectives(bounds)
                        .build()
                        .merge(config);
    }

    private static double[] millis(double... millis) {
        return DoubleStream.of(millis).map(value -> value * 1e6).toArray();
    }
}
