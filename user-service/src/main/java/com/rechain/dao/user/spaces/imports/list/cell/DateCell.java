package com.rechain.dao.user.spaces.imports.list.cell;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Parses dates in uploaded lists just well enough to compare them. */
public final class DateCell {
    private static final Pattern YEAR_FIRST =
            Pattern.compile("(\\d{4})[-/.](\\d\\d?)[-/.](\\d\\d?)(?:[T ].*)?");
    private static final Pattern YEAR_LAST =
            Pattern.compile("(\\d\\d?)[-/.](\\d\\d?)[-/.](\\d{4}|\\d\\d)(?: .*)?");
    private static final Pattern ONLY_YEAR =
            Pattern.compile(
                    "(?:\\d\\d?[-/. ]+)?(?:\\p{L}+[-., ]+){0,3}(?:\\d\\d?, )?((?:19|20)\\d\\d)");

    private DateCell() {}

    /**
     * The last day that a cell can mean: 3/4/2026 may be in April, and 2026 lasts until December.
     */
    public static Optional<LocalDate> latest(String cell) {
        String text = NumberCell.toLatinDigits(Cells.shorten(cell));
        Matcher date = YEAR_FIRST.matcher(text);
        if (date.matches()) {
            return day(part(date, 1), part(date, 2), part(date, 3));
        }
        if (date.usePattern(YEAR_LAST).matches()) {
            int year = part(date, 3) < 100 ? 2000 + part(date, 3) : part(date, 3);
            Optional<LocalDate> dayFirst = day(year, part(date, 2), part(date, 1));
            Optional<LocalDate> monthFirst = day(year, part(date, 1), part(date, 2));
            Stream<LocalDate> both = Stream.concat(dayFirst.stream(), monthFirst.stream());
            return text.contains(".") ? dayFirst : both.max(Comparator.naturalOrder());
        }
        return date.usePattern(ONLY_YEAR).matches() ? day(part(date, 1), 12, 31) : Optional.empty();
    }

    /** The difference in calendar years; 0 unless both cells are dates. */
    public static int yearsBetween(String one, String other) {
        return latest(one)
                .flatMap(day -> latest(other).map(then -> Math.abs(day.getYear() - then.getYear())))
                .orElse(0);
    }

    public static boolean isDate(String cell) {
        return latest(cell).isPresent();
    }

    private static int part(Matcher date, int group) {
        return Integer.parseInt(date.group(group));
    }

    private static Optional<LocalDate> day(int year, int month, int day) {
        try {
            return Optional.of(LocalDate.of(year, month, day));
        } catch (DateTimeException _) {
            return Optional.empty();
        }
    }
}
