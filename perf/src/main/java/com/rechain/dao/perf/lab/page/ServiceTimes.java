package com.rechain.dao.perf.lab.page;

import com.rechain.dao.perf.lab.result.ObservedSeries;
import com.rechain.dao.perf.observe.Observation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The time that each service spent on requests, statements and calls, from its own metrics. */
final class ServiceTimes {
    private static final int SHOWN = 12;
    private static final Pattern COUNT =
            Pattern.compile(
                    "(http_server_requests|http_client_requests|dao_database_query|dao_redis_call|dao_cache_load|dao_ballots_transaction|dao_ballots_queue_wait|dao_outbox_send|dao_passwords_hash)_seconds_count");

    private ServiceTimes() {}

    /** A kind of work with its count and duration. */
    record Work(String service, String name, long count, double millis, double worstMillis) {
        double total() {
            return count * millis;
        }
    }

    /** The kinds of work that took the most time during the run. */
    static List<Work> of(ObservedSeries seen) {
        Map<String, Map<String, Double>> first = seen.observations().getFirst().sources();
        List<Work> spans = new ArrayList<>();
        seen.observations()
                .getLast()
                .sources()
                .forEach((source, after) ->
                        spans.addAll(spans(source, first.getOrDefault(source, Map.of()), after)));
        spans.sort(Comparator.comparingDouble(Work::total).reversed());
        return spans.subList(0, Math.min(SHOWN, spans.size()));
    }

    private static List<Work> spans(
            String service, Map<String, Double> before, Map<String, Double> after) {
        List<Work> spans = new ArrayList<>();
        for (String meter : after.keySet()) {
            Matcher matcher = COUNT.matcher(Observation.nameOf(meter));
            long count = matcher.matches() ? Math.round(grown(before, after, meter)) : 0;
            if (count > 0) {
                String sum = meter.replace("_seconds_count", "_seconds_sum");
                String max = meter.replace("_seconds_count", "_seconds_max");
                spans.add(
                        new Work(
                                service,
                                name(matcher.group(1), Observation.labelsOf(meter)),
                                count,
                                1e3 * grown(before, after, sum) / count,
                                1e3 * after.getOrDefault(max, 0.0)));
            }
        }
        return spans;
    }

    private static double grown(
            Map<String, Double> before, Map<String, Double> after, String meter) {
        return after.getOrDefault(meter, 0.0) - before.getOrDefault(meter, 0.0);
    }

    private static String name(String timer, List<String> labels) {
        String what =
                switch (timer) {
                    case "http_server_requests" -> "answer";
                    case "http_client_requests" -> "call";
                    case "dao_database_query" -> "statement on the";
                    case "dao_redis_call" -> "call of Redis,";
                    case "dao_cache_load" -> "load of the cache";
                    case "dao_ballots_transaction" -> "batch of ballots";
                    case "dao_ballots_queue_wait" -> "wait for a writer";
                    case "dao_outbox_send" -> "batch of events to Kafka";
                    default -> "password hash";
                };
        // Show the outcome only if there is no other label.
        return labels.stream()
                .filter(label -> labels.size() == 1 || !label.startsWith("outcome="))
                .map(label -> label.substring(label.indexOf('=') + 1))
                .reduce(what, (name, value) -> name + " " + value);
    }
}
