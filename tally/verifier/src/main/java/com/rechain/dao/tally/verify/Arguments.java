package com.rechain.dao.tally.verify;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The arguments of a command line, grouped by option. */
final class Arguments {
    private final Map<String, List<String>> given = new HashMap<>();

    /**
     * @param options the options that have a value
     * @param switches the options that have none
     */
    Arguments(String[] arguments, Set<String> options, Set<String> switches, String usage)
            throws CannotVerifyException {
        Iterator<String> words = List.of(arguments).iterator();
        while (words.hasNext()) {
            String word = words.next();
            if (!word.startsWith("--")) {
                add("", word);
            } else if (switches.contains(word)) {
                add(word, "");
            } else if (options.contains(word) && words.hasNext()) {
                add(word, words.next());
            } else {
                throw new CannotVerifyException(
                        word.replaceFirst("=.*", "=...")
                                + (options.contains(word)
                                        ? " needs a value.\n"
                                        : " is not an option.\n")
                                + usage);
            }
        }
    }

    List<String> positional() {
        return all("");
    }

    List<String> all(String option) {
        return given.getOrDefault(option, List.of());
    }

    Optional<String> one(String option) throws CannotVerifyException {
        if (all(option).size() > 1) {
            throw new CannotVerifyException("Give " + option + " only once.");
        }
        return all(option).stream().findFirst();
    }

    private void add(String option, String value) {
        given.computeIfAbsent(option, _ -> new ArrayList<>()).add(value);
    }
}
