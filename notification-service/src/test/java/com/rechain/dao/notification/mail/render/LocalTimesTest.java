package com.rechain.dao.notification.mail.render;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.notification.mail.phrase.Language;
import com.rechain.dao.notification.mail.phrase.Phrases;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LocalTimesTest {
    private static final Instant END = Instant.parse("2026-12-24T17:00:00Z");

    private final LocalTimes times = new LocalTimes(new Phrases());

    @Test
    void timesAreInTheReadersLanguageAndZone() {
        assertThat(times.text(END, Language.DE, "Europe/Vienna"))
                .contains("Donnerstag", "24. Dezember", "18:00");
        assertThat(times.text(END, Language.FR, "Europe/Paris"))
                .contains("jeudi", "décembre", "18:00");
    }

    @ParameterizedTest
    @CsvSource({
        "EN, Europe/Berlin, (Berlin time)",
        "EN, America/New_York, (New York time)",
        "EN, Asia/Kolkata, (Kolkata time)",
        "DE, Europe/Vienna, (Ortszeit Wien)",
        "ES, Europe/London, (hora de Londres)",
        "AR, Africa/Cairo, القاهرة"
    })
    void aZoneIsNamedByItsCity(Language language, String zone, String name) {
        assertThat(times.text(END, language, zone)).contains(name);
    }

    @ParameterizedTest
    @CsvSource({"EN, 1, 1 minute", "DE, 15, 15 Minuten", "AR, 5, 5 دقائق", "AR, 15, 15 دقيقة"})
    void minutesHaveTheirPlural(Language language, int count, String expected) {
        assertThat(times.minutes(count, language)).isEqualTo(expected);
    }

    @Test
    void anUnknownZoneIsReadAsUtc() {
        assertThat(times.text(END, Language.DE, "Atlantis")).contains("17:00 (UTC)");
        assertThat(times.text(END, Language.DE, null)).contains("17:00 (UTC)");
    }
}
