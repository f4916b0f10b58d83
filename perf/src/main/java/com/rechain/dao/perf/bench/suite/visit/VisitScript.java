package com.rechain.dao.perf.bench.suite.visit;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The requests that the web app sends at each step of a visit, from a file in {@code perf/visits}.
 * A step consists of waves: the requests of a wave are sent together, once the previous wave is
 * answered.
 */
record VisitScript(Map<String, List<List<Line>>> steps) {
    /**
     * One request.
     *
     * @param when "once" if it is sent only in a new tab, "later" if never in one, or empty
     * @param path the path, with placeholders such as {@code {proposal}}
     */
    record Line(String when, String method, String path) {
        /** Reads {@code [once|later] METHOD path}. */
        @JsonCreator
        static Line parse(String text) {
            List<String> words = List.of(text.split(" ", -1));
            return new Line(
                    words.size() > 2 ? words.getFirst() : "",
                    words.get(words.size() - 2),
                    words.getLast());
        }

        String route() {
            return method + " " + path;
        }
    }

    static VisitScript read(Path root, String name) throws IOException {
        Path file = root.resolve("perf/visits").resolve(name + ".json");
        return new VisitScript(
                new ObjectMapper().readValue(file.toFile(), new TypeReference<>() {}));
    }

    static VisitScript today(Path root) throws IOException {
        return read(root, "today");
    }

    static VisitScript released(Path root) throws IOException {
        return read(root, "released");
    }

    /** The waves of a step, without empty ones. */
    List<List<Line>> waves(String step, boolean isNewTab) {
        return Objects.requireNonNull(steps.get(step), step).stream()
                .map(wave ->
                        wave.stream()
                                .filter(line -> !line.when().equals(isNewTab ? "later" : "once"))
                                .toList())
                .filter(wave -> !wave.isEmpty())
                .toList();
    }

    List<String> routes() {
        return steps.values().stream()
                .flatMap(List::stream)
                .flatMap(List::stream)
                .map(Line::route)
                .distinct()
                .toList();
    }
}
