package com.rechain.dao.user.spaces.imports.list.cell;

import java.math.BigDecimal;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A cell parsed as a non-negative number. 1.250 is ambiguous, and 12,5 is not.
 *
 * @param withPoint its value with a decimal point; null if it cannot be parsed that way
 * @param withComma its value with a decimal comma; null if it cannot be parsed that way
 */
public record NumberCell(@Nullable BigDecimal withPoint, @Nullable BigDecimal withComma) {
    private static final NumberCell NONE = new NumberCell(null, null);
    private static final int MAX_LENGTH = 120;
    private static final Pattern PARTS =
            Pattern.compile(
                    "'?\\+?(?<before>\\p{Sc}|[A-Z]{3}|Fr\\.)? ?(?<number>[\\d.,](?:[\\d.,' ]*\\d)?)"
                            + "(?:[.,][-–—]{1,2})?(?: ?(?<after>\\D.*))?");
    private static final Pattern SIGNS = Pattern.compile("(?i)[%٪‰\\p{Sc}]|m²|m2|qm|euros?|fr\\.");
    private static final Pattern DENOMINATOR =
            Pattern.compile("/ ?([1-9]\\d{0,8}(?:[.,' ]\\d{3}){0,2})[ .\\p{L}]*");
    private static final Pattern WORDS = Pattern.compile("\\p{L}[\\p{L}\\p{M} .²]{1,24}");
    private static final Pattern SCIENTIFIC = Pattern.compile("\\d([.,]\\d{1,30})?[eE][+-]\\d\\d");
    private static final Set<String> CURRENCIES =
            Currency.getAvailableCurrencies().stream()
                    .map(Currency::getCurrencyCode)
                    .collect(Collectors.toSet());
    private static final Pattern POINT = form("\\.", ",");
    private static final Pattern COMMA = form(",", "\\.");

    /** Builds a number pattern. Digits come in groups of three, or of two in Indian style. */
    private static Pattern form(String mark, String separator) {
        return Pattern.compile(
                "(\\d*|[1-9]\\d{0,2}(?:[%2$s' ]\\d{3})+|[1-9]\\d?(?:%2$s\\d\\d)+%2$s\\d{3})(?:%1$s(\\d+))?"
                        .formatted(mark, separator));
    }

    /** The value of a cell that a workbook stores as a number. */
    public static NumberCell exactly(BigDecimal value) {
        return value.signum() < 0 ? NONE : new NumberCell(value, value);
    }

    /**
     * Reads a number as people write it. Only a known unit may follow: the k of 5k is not one.
     *
     * @param unit what the space calls its weights, or the {@link #unit} of the column; may be
     *     empty
     */
    public static NumberCell of(String cell, String unit) {
        if (SCIENTIFIC.matcher(cell).matches()) {
            // Reject numbers such as 1.23457E+11: the spreadsheet has dropped digits.
            BigDecimal value = new BigDecimal(cell.replace(',', '.'));
            return value.scale() < 0 ? NONE : exactly(value);
        }
        Matcher parts = parts(cell);
        if (!parts.matches()
                || !isUnit(parts.group("before"), unit)
                || !(isUnit(parts.group("after"), unit)
                        || (!unit.isEmpty() && unit(cell).equals(unit)))) {
            return NONE;
        }
        BigDecimal withPoint = value(POINT, parts.group("number"));
        boolean hasArabicMark = cell.indexOf('\u066B') >= 0;
        return new NumberCell(
                withPoint, hasArabicMark ? withPoint : value(COMMA, parts.group("number")));
    }

    private static Matcher parts(String cell) {
        return PARTS.matcher(
                cell.length() > MAX_LENGTH ? "" : toLatinDigits(Cells.withoutSeparator(cell)));
    }

    /**
     * The words or the denominator after a number, such as {@code ha} or {@code /1000}; else empty.
     */
    public static String unit(String cell) {
        Matcher parts = parts(cell);
        String after = parts.matches() ? Objects.toString(parts.group("after"), "") : "";
        Matcher denominator = DENOMINATOR.matcher(after);
        if (denominator.matches()) {
            return "/" + denominator.group(1).replaceAll("\\D", "");
        }
        return WORDS.matcher(after).matches()
                ? after.toLowerCase(Locale.ROOT).replaceFirst("(?<=..)(e?[sn]|e|\\.)$", "")
                : "";
    }

    /** The unit that more than half of the cells have; else empty. */
    public static String commonUnit(List<String> cells) {
        return cells.stream()
                .collect(Collectors.groupingBy(NumberCell::unit, Collectors.counting()))
                .entrySet()
                .stream()
                .filter(unit -> 2 * unit.getValue() > cells.size())
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse("");
    }

    public boolean isPresent() {
        return !equals(NONE);
    }

    /** Whether a cell is a number with either decimal mark. */
    public static boolean isNumber(String cell) {
        return !of(cell, "").equals(NONE);
    }

    /** Whether the value depends on the decimal mark. */
    public boolean isAmbiguous() {
        return withPoint != null && withComma != null && withPoint.compareTo(withComma) != 0;
    }

    /** The only decimal mark with which the cell can be read; empty if both fit, or neither. */
    public Optional<DecimalMark> onlyMark() {
        return (withPoint == null) == (withComma == null)
                ? Optional.empty()
                : Optional.of(withPoint == null ? DecimalMark.COMMA : DecimalMark.POINT);
    }

    /** The value; {@code mark} decides if there are two. */
    public Optional<BigDecimal> value(DecimalMark mark) {
        boolean isComma = withPoint == null || (withComma != null && mark == DecimalMark.COMMA);
        return Optional.ofNullable(isComma ? withComma : withPoint);
    }

    private static boolean isUnit(@Nullable String text, String unit) {
        return text == null
                || text.equalsIgnoreCase(unit)
                || SIGNS.matcher(text).matches()
                || CURRENCIES.contains(text)
                || (text.chars().allMatch(Character::isLetter)
                        && ColumnName.isWeightWord(Cells.normalize(text)));
    }

    private static @Nullable BigDecimal value(Pattern form, String text) {
        Matcher number = form.matcher(text);
        if (!number.matches()) {
            return null;
        }
        String decimals = Objects.requireNonNullElse(number.group(2), "0");
        return new BigDecimal(number.group(1).replaceAll("\\D", "") + "." + decimals);
    }

    static String toLatinDigits(String cell) {
        StringBuilder text = new StringBuilder();
        for (char c : cell.toCharArray()) {
            if (Character.isDigit(c)) {
                text.append(Character.digit(c, 10));
            } else {
                text.append(
                        switch (c) {
                            case '\u066B' -> '.';
                            case '\u066C', '’' -> '\'';
                            default -> Character.isSpaceChar(c) ? ' ' : c;
                        });
            }
        }
        return text.toString();
    }
}
