package com.rechain.dao.perf.bench.suite.visit;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The requests that the web app sends at each step of a visit, from a file in {@code perf/visits}.
 * A step has waves: the requests of a wave leave together, when the wave before it is answered.
 */
record VisitScript(Map<String, List<List<Line>>> steps) {
    /**
     * One request.
     *
     * @param once whether only a newly loaded app sends it
     * @param path with placeholders such as {@code {proposal}}
     */
    record Line(boolean once, String method, String path) {
        /** Reads {@code [once] METHOD path}. */
        @JsonCreator
        static Line parse(String text) {
            List<String> words = List.of(text.split(" ", -1));
            return new Line(
                    words.getFirst().equals("once"), words.get(words.size() - 2), words.getLast());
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

    /** The script for a release that lacks the routes below this path. */
    VisitScript without(String path) {
        Map<String, List<List<Line>>> kept = new LinkedHashMap<>(steps);
        kept.replaceAll((_, waves) ->
                waves.stream()
                        .map(wave ->
                                wave.stream()
                                        .filter(line -> !line.path().startsWith(path))
                                        .toList())
                        .toList());
        return new VisitScript(kept);
    }

    /** The waves of a step, without empty ones. */
    List<List<Line>> waves(String step, boolean isNewTab) {
        return Objects.requireNonNull(steps.get(step), step).stream()
                .map(wave -> wave.stream().filter(line -> isNewTab || !line.once()).toList())
                .filter(wave -> !wave.isEmpty())
                .toList();
    }

    /** Each request once. */
    List<String> routes() {
        return steps.values().stream()
                .flatMap(List::stream)
                .flatMap(List::stream)
                .map(Line::route)
                .distinct()
                .toList();
    }
}
