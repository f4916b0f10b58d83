package com.rechain.dao.perf.diagnose.figure;

import com.rechain.dao.perf.observe.ObservationWindow;
import java.util.List;
import java.util.Map;

/** Figures of the two database servers, per request at the gateway. */
record DatabaseFigures(ObservationWindow window, double requests) {
    private static final List<String> SERVERS = List.of("primary", "replica");

    void addTo(Map<String, Double> figures) {
        if (requests == 0) {
            return;
        }
        for (String server : SERVERS) {
            double seconds = window.seconds();
            double sent = window.delta(server, "rows_sent");
            String prefix = server + ".";
            figures.put(prefix + "cores", window.delta(server, "cpu_seconds") / seconds);
            figures.put(prefix + "questions", window.delta(server, "questions") / requests);
            figures.put(
                    prefix + "scanned", window.delta(server, "handler_read_rnd_next") / requests);
            figures.put(
                    prefix + "scanned_per_s",
                    window.delta(server, "handler_read_rnd_next") / seconds);
            figures.put(
                    prefix + "read_per_sent",
                    sent == 0 ? 0 : window.delta(server, "rows_read") / sent);
            figures.put(
                    prefix + "lock_ms_per_s",
                    window.delta(server, "innodb_row_lock_time") / seconds);
            figures.put(
                    prefix + "lock_waits", window.delta(server, "innodb_row_lock_waits") / seconds);
            figures.put(prefix + "fsyncs", window.delta(server, "innodb_data_fsyncs") / seconds);
            addScans(server, figures);
        }
    }

    /** Adds the rows read per request from each table: in total, and without an index. */
    private void addScans(String server, Map<String, Double> figures) {
        for (String table : window.labels(server, "table_rows_read", "table")) {
            double read = window.delta(server, "table_rows_read", "table=" + table);
            double byIndex =
                    window.labels(server, "index_rows_read", "index").stream()
                            .filter(index -> index.startsWith(table + "."))
                            .mapToDouble(index ->
                                    window.delta(server, "index_rows_read", "index=" + index))
                            .sum();
            figures.put(server + ".table." + table, read / requests);
            figures.put(server + ".scan." + table, Math.max(0, read - byIndex) / requests);
        }
    }
}
