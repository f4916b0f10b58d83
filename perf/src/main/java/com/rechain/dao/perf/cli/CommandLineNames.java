package com.rechain.dao.perf.cli;

import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** The names of constants on the command line. */
public final class CommandLineNames {
    private CommandLineNames() {}

    /** The name in lower case with hyphens, such as {@code primary-killed}. */
    public static String of(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /**
     * Finds the element of {@code all} with this name, or throws a {@link UsageException} that
     * lists the valid names.
     */
    public static <T> T find(String option, String name, List<T> all, Function<T, String> text) {
        List<String> names = all.stream().map(text).toList();
        if (!names.contains(name)) {
            throw new UsageException(
                    "%s must be one of %s, not %s."
                            .formatted(option, String.join(", ", names), name));
        }
        return all.get(names.indexOf(name));
    }
}
