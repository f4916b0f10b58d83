package com.rechain.dao.perf.observe;

import com.rechain.dao.services.ServiceName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Computes growth and means of the recorded metrics over a part of a run. A series is identified by
 * its name and any of its labels, written {@code label=value}; all that match are summed.
 */
public final class ObservationWindow {
    /** The processes of a platform, as prefixes of their source names. */
    public static final List<String> STATIONS =
            Stream.concat(
                            ServiceName.texts().stream(),
                            Stream.of("primary", "replica", "redis", "kafka"))
                    .toList();

    private final List<Observation> observations;

    /**
     * @param observations at least two, in chronological order
     */
    public ObservationWindow(List<Observation> observations) {
        this.observations = List.copyOf(observations);
    }

    public double seconds() {
        return Duration.between(observations.getFirst().at(), observations.getLast().at())
                        .toMillis()
                / 1e3;
    }

    /** One window for each second. */
    public List<ObservationWindow> steps() {
        return IntStream.range(1, observations.size())
                .mapToObj(end -> new ObservationWindow(observations.subList(end - 1, end + 1)))
                .toList();
    }

    /** All sources whose names begin with {@code prefix}, such as the instances of a service. */
    public List<String> sources(String prefix) {
        return observations.stream()
                .flatMap(observation -> observation.sources().keySet().stream())
                .filter(source -> source.startsWith(prefix))
                .distinct()
                .sorted()
                .toList();
    }

    /** The first part of this window, such as a third. */
    public ObservationWindow first(double share) {
        int end = Math.max(2, (int) Math.round(observations.size() * share));
        return new ObservationWindow(observations.subList(0, Math.min(end, observations.size())));
    }

    public ObservationWindow last(double share) {
        int start = (int) Math.round(observations.size() * (1 - share));
        return new ObservationWindow(
                observations.subList(
                        Math.clamp(start, 0, observations.size() - 2), observations.size()));
    }

    /** The growth of a counter. */
    public double delta(String source, String name, String... labels) {
        double[] values = values(source, name, labels).toArray();
        return values.length < 2 ? 0 : Math.max(0, values[values.length - 1] - values[0]);
    }

    /** The mean of a gauge; 0 if it was not observed. */
    public double mean(String source, String name, String... labels) {
        return values(source, name, labels).average().orElse(0);
    }

    public double max(String source, String name, String... labels) {
        return values(source, name, labels).max().orElse(0);
    }

    /** The lowest value of a gauge; 0 if it was not observed. */
    public double min(String source, String name, String... labels) {
        return values(source, name, labels).min().orElse(0);
    }

    public double last(String source, String name, String... labels) {
        return values(source, name, labels).reduce(0, (_, later) -> later);
    }

    /** The mean of a timer or summary in its own unit; 0 if nothing was recorded. */
    public double timerMean(String source, String name, String... labels) {
        double count = delta(source, name + "_count", labels);
        return count == 0 ? 0 : delta(source, name + "_sum", labels) / count;
    }

    public Set<String> labels(String source, String name, String label) {
        return observations.stream()
                .map(observation -> observation.sources().getOrDefault(source, Map.of()))
                .flatMap(series -> series.keySet().stream())
                .filter(key -> Observation.nameOf(key).equals(name))
                .flatMap(key -> Observation.labelsOf(key).stream())
                .filter(pair -> pair.startsWith(label + "="))
                .map(pair -> pair.substring(label.length() + 1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** One value for each observation with a matching series. */
    private DoubleStream values(String source, String name, String... labels) {
        return observations.stream()
                .map(observation -> observation.sum(source, name, labels))
                .flatMapToDouble(OptionalDouble::stream);
    }
}
