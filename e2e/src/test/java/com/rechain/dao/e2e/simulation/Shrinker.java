package com.rechain.dao.e2e.simulation;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Looks for a shorter list that still fails, by leaving out ever smaller parts (delta debugging).
 *
 * @param trial empty if a list passes; otherwise its beginning, up to the step that has failed
 * @param atOnce how many lists are tried side by side
 */
record Shrinker<T>(Function<List<T>, Optional<List<T>>> trial, int atOnce) {

    /** No trial begins after {@code deadline}. If that is far enough, no step can be left out. */
    List<T> shrink(List<T> failing, Instant deadline) {
        List<T> best = failing;
        int part = (best.size() + 1) / 2;
        while (part > 0 && Instant.now().isBefore(deadline)) {
            Optional<List<T>> shorter = firstFailing(withoutEach(best, part), deadline);
            best = shorter.orElse(best);
            part = shorter.isPresent() ? Math.min(part, (best.size() + 1) / 2) : part / 2;
        }
        return best;
    }

    private Optional<List<T>> firstFailing(List<List<T>> lists, Instant deadline) {
        for (int from = 0;
                from < lists.size() && Instant.now().isBefore(deadline);
                from += atOnce) {
            Optional<List<T>> shortest =
                    SideBySide.map(
                                    lists.subList(from, Math.min(from + atOnce, lists.size())),
                                    atOnce,
                                    trial)
                            .stream()
                            .flatMap(Optional::stream)
                            .min(Comparator.comparing(List::size));
            if (shortest.isPresent()) {
                return shortest;
            }
        }
        return Optional.empty();
    }

    private static <T> List<List<T>> withoutEach(List<T> steps, int part) {
        return IntStream.iterate(0, from -> from < steps.size(), from -> from + part)
                .mapToObj(from ->
                        Stream.concat(steps.stream().limit(from), steps.stream().skip(from + part))
                                .toList())
                .toList();
    }
}
