package com.rechain.dao.notification.mail.render;

import com.ibm.icu.text.DateTimePatternGenerator;
import com.ibm.icu.text.MeasureFormat;
import com.ibm.icu.text.TimeZoneNames;
import com.ibm.icu.util.Measure;
import com.ibm.icu.util.MeasureUnit;
import com.ibm.icu.util.TimeZone;
import com.rechain.dao.notification.mail.phrase.Language;
import com.rechain.dao.notification.mail.phrase.Phrases;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Formats instants in the reader's language and time zone. */
@ApplicationScoped
public class LocalTimes {
    private static final Map<Language, DateTimeFormatter> FORMATS = formats("EEEEMMMMd");
    private static final Map<Language, DateTimeFormatter> WITH_YEAR = formats("yEEEEMMMMd");
    private static final DateTimeFormatter ABBREVIATION =
            DateTimeFormatter.ofPattern("zzz", Locale.ROOT);
    private static final ZoneId DEFAULT = ZoneId.of("UTC");

    private final Phrases phrases;

    public LocalTimes(Phrases phrases) {
        this.phrases = phrases;
    }

    /**
     * The date and the time of {@code instant}, and the zone by its city: "(Berlin time)".
     *
     * @param timeZone a time zone that the reader knows; UTC if it is null or unknown
     */
    public String text(Instant instant, Language language, @Nullable String timeZone) {
        return text(FORMATS, instant, language, timeZone);
    }

    /** Like {@link #text} with the year, for mails that are kept as records. */
    public String withYear(Instant instant, Language language, @Nullable String timeZone) {
        return text(WITH_YEAR, instant, language, timeZone);
    }

    private String text(
            Map<Language, DateTimeFormatter> formats,
            Instant instant,
            Language language,
            @Nullable String timeZone) {
        ZonedDateTime time = instant.atZone(zone(timeZone));
        return Objects.requireNonNull(formats.get(language)).format(time)
                + " ("
                + zoneName(time, language)
                + ")";
    }

    /** A number of minutes with its unit, in the right plural. */
    public String minutes(long count, Language language) {
        return MeasureFormat.getInstance(language.withLatinDigits(), MeasureFormat.FormatWidth.WIDE)
                .format(new Measure(count, MeasureUnit.MINUTE));
    }

    private static Map<Language, DateTimeFormatter> formats(String dateSkeleton) {
        return Stream.of(Language.values())
                .collect(
                        Collectors.toMap(
                                language -> language, language -> format(language, dateSkeleton)));
    }

    private static DateTimeFormatter format(Language language, String dateSkeleton) {
        DateTimePatternGenerator patterns = DateTimePatternGenerator.getInstance(language.locale());
        return DateTimeFormatter.ofPattern(
                patterns.getBestPattern(dateSkeleton)
                        + (language.isRightToLeft() ? "، " : ", ")
                        + patterns.getBestPattern("jm"),
                language.locale());
    }

    private String zoneName(ZonedDateTime time, Language language) {
        String id = TimeZone.getCanonicalID(time.getZone().getId());
        // Zones such as UTC and Etc/GMT+3 have no city.
        String city =
                id == null || id.startsWith("Etc/")
                        ? null
                        : TimeZoneNames.getInstance(language.locale()).getExemplarLocationName(id);
        return city == null
                ? ABBREVIATION.format(time)
                : phrases.text(language, "time.zone", Map.of("city", city));
    }

    private static ZoneId zone(@Nullable String timeZone) {
        try {
            return timeZone == null ? DEFAULT : ZoneId.of(timeZone);
        } catch (DateTimeException _) {
            return DEFAULT;
        }
    }
}
