package com.rechain.dao.platform.runtime.json;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses times in requests, and explains what is wrong with invalid ones. */
public final class TimeText {
    private static final int LAST_YEAR = 9999;
    private static final int MAX_ECHOED_LENGTH = 40;
    private static final String FORMAT_HINT =
            "Send a time with its offset, such as 2026-12-24T18:00:00+01:00.";
    private static final Pattern END_OF_DAY =
            Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)T24:00(?::00(?:\\.0+)?)?(Z|[+-]\\d\\d:\\d\\d)?");
    private static final Pattern LOST_PLUS = Pattern.compile(".*T[\\d:.]+ \\d\\d:?\\d\\d");

    private TimeText() {}

    /**
     * Parses a time in RFC 3339 with a year of four digits. The result is cut to microseconds,
     * because a {@code DATETIME(6)} can hold no more.
     */
    public static Optional<Instant> read(String text) {
        try {
            OffsetDateTime time = OffsetDateTime.parse(text).withOffsetSameInstant(ZoneOffset.UTC);
            return time.getYear() > 0 && time.getYear() <= LAST_YEAR
                    ? Optional.of(time.toInstant().truncatedTo(ChronoUnit.MICROS))
                    : Optional.empty();
        } catch (DateTimeException _) {
            return Optional.empty();
        }
    }

    /** Explains why {@link #read} does not accept {@code text}, and what to send instead. */
    public static String explain(String text) {
        Matcher midnight = END_OF_DAY.matcher(text);
        if (midnight.matches()) {
            return endOfDay(text, midnight);
        }
        if (LOST_PLUS.matcher(text).matches()) {
            return text + " has a space before its offset. In a URL, write %2B for the plus sign.";
        }
        if (isLocal(text)) {
            return "%s has no offset, so it could be in any time zone. Send %sZ for UTC, or an offset such as +01:00."
                    .formatted(text, text);
        }
        boolean mayEcho =
                !text.isBlank()
                        && text.length() <= MAX_ECHOED_LENGTH
                        && text.chars().noneMatch(Character::isISOControl);
        return (mayEcho ? text : "This") + " is not a time we can read. " + FORMAT_HINT;
    }

    /** {@code duration} in words: "366 days", "90 minutes". */
    public static String inWords(Duration duration) {
        for (ChronoUnit unit :
                new ChronoUnit[] {
                    ChronoUnit.DAYS, ChronoUnit.HOURS, ChronoUnit.MINUTES, ChronoUnit.SECONDS
                }) {
            long count = duration.dividedBy(unit.getDuration());
            if (count > 0 && unit.getDuration().multipliedBy(count).equals(duration)) {
                String plural = unit.toString().toLowerCase(Locale.ROOT);
                return count
                        + " "
                        + (count == 1 ? plural.substring(0, plural.length() - 1) : plural);
            }
        }
        return duration.toMillis() + " milliseconds";
    }

    private static String endOfDay(String text, Matcher midnight) {
        try {
            String offset = midnight.group(2) == null ? "Z" : midnight.group(2);
            LocalDate next = LocalDate.parse(midnight.group(1)).plusDays(1);
            return "%s: a day has no hour 24. For its end send %sT00:00:00%s."
                    .formatted(text, next, offset);
        } catch (DateTimeException _) {
            return text + " is not a date in the calendar. " + FORMAT_HINT;
        }
    }

    private static boolean isLocal(String text) {
        try {
            LocalDateTime.parse(text);
            return true;
        } catch (DateTimeException _) {
            return false;
        }
    }
}
