package com.rechain.dao.user.spaces.imports.list.column;

import com.rechain.dao.user.spaces.imports.list.cell.Meaning;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The meaning that the uploader has chosen for a column.
 *
 * @param number from 1; 0 says that no column has this meaning
 */
public record ColumnChoice(int number, Meaning meaning) {
    private static final Pattern FORM = Pattern.compile("([0-9]{1,4}):([A-Z_]+)");

    /** Parses a text such as {@code 3:WEIGHT}; empty if it is not valid. */
    public static Optional<ColumnChoice> parse(String text) {
        Matcher parts = FORM.matcher(text.toUpperCase(Locale.ROOT));
        return Stream.of(Meaning.values())
                .filter(meaning -> parts.matches() && meaning.name().equals(parts.group(2)))
                .findFirst()
                .map(meaning -> new ColumnChoice(Integer.parseInt(parts.group(1)), meaning));
    }

    @Override
    public String toString() {
        return number + ":" + meaning;
    }
}
