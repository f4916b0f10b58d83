package com.rechain.dao.perf.diagnose.figure;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.perf.cli.JsonFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * Figures of the most expensive statements, if the server keeps statement digests and the run's
 * summary contains them. They count from the start of the server: for a temporary platform, that is
 * the run and its preparation.
 */
public final class DigestFigures {
    private static final String SUMMARY = "run.json";
    private static final int MAX_STATEMENT_LENGTH = 120;

    private DigestFigures() {}

    public static void addTo(Map<String, Double> figures, Path run) {
        Path file = run.resolve(SUMMARY);
        if (!Files.isRegularFile(file)) {
            return;
        }
        JsonNode summary =
                JsonFile.read(file, ObjectNode.class, "is incomplete: the run was interrupted");
        double requests = Math.max(1, summary.path("answers").path("requests").asDouble());
        double time = 0;
        for (JsonNode digest : summary.path("statements")) {
            time += digest.path("millis").asDouble();
        }
        for (JsonNode digest : summary.path("statements")) {
            String prefix = "statement." + name(digest) + ".";
            double count = Math.max(1, digest.path("count").asDouble());
            double sent = Math.max(1, digest.path("rowsSent").asDouble());
            figures.put(prefix + "per_request", count / requests);
            figures.put(
                    prefix + "time_share", digest.path("millis").asDouble() / Math.max(1e-9, time));
            figures.put(
                    prefix + "examined_per_sent", digest.path("rowsExamined").asDouble() / sent);
            figures.put(prefix + "without_index", digest.path("withoutIndex").asDouble() / count);
        }
    }

    private static String name(JsonNode digest) {
        String text = digest.path("schema").asText() + ": " + digest.path("statement").asText();
        return text.substring(0, Math.min(MAX_STATEMENT_LENGTH, text.length()));
    }
}
