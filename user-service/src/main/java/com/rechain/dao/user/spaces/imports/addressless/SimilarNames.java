package com.rechain.dao.user.spaces.imports.addressless;

import com.rechain.dao.user.spaces.imports.list.cell.Cells;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds people by name variants: with a title, without a middle name, or with an initial. */
final class SimilarNames {
    private static final int MAX_WORDS = 6;
    private static final int MAX_ALIKE = 50;

    private final Map<String, List<KnownPerson>> byName = new HashMap<>();
    private final Map<String, List<KnownPerson>> byShortForm = new HashMap<>();

    SimilarNames(List<KnownPerson> people) {
        for (KnownPerson person : people) {
            add(byName, Cells.nameKey(person.name()), person);
            shortForms(person.name()).forEach(form -> add(byShortForm, form, person));
        }
    }

    Stream<KnownPerson> findSimilarTo(String name) {
        return Stream.concat(
                Stream.of(Cells.nameKey(name), joined(name))
                        .flatMap(key -> byShortForm.getOrDefault(key, List.of()).stream()),
                shortForms(name).stream()
                        .flatMap(form -> byName.getOrDefault(form, List.of()).stream()));
    }

    private static void add(Map<String, List<KnownPerson>> index, String key, KnownPerson person) {
        List<KnownPerson> alike = index.computeIfAbsent(key, _ -> new ArrayList<>());
        if (!key.isEmpty() && alike.size() < MAX_ALIKE) {
            alike.add(person);
        }
    }

    /** The name, any two or more of its words, and its last word with an initial. */
    private static Set<String> shortForms(String name) {
        List<String> words =
                Cells.nameWords(name).stream()
                        .filter(word -> !word.isEmpty())
                        .limit(MAX_WORDS)
                        .toList();
        Set<String> forms = new HashSet<>(List.of(Cells.nameKey(name), joined(name)));
        for (int choice = 0; choice < 1 << words.size(); choice++) {
            int chosen = choice;
            if (Integer.bitCount(chosen) > 1) {
                forms.add(
                        key(
                                IntStream.range(0, words.size())
                                        .filter(i -> (chosen >> i & 1) == 1)
                                        .mapToObj(words::get)));
            }
        }
        words.stream()
                .limit(Math.max(0, words.size() - 1))
                .forEach(word -> forms.add(key(Stream.of(word.substring(0, 1), words.getLast()))));
        return forms;
    }

    /** "Abdul Rahman" is also written "Abdulrahman". */
    private static String joined(String name) {
        return String.join("", Cells.nameWords(name));
    }

    private static String key(Stream<String> words) {
        return words.sorted().collect(Collectors.joining(" "));
    }
}
