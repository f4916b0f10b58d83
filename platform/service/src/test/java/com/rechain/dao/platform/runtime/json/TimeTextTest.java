package com.rechain.dao.platform.runtime.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimeTextTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "24.12.2026|24.12.2026 is not a time we can read. Send a time with its offset, such as 2026-12-24T18:00:00+01:00.",
                "2026-12-24|2026-12-24 is not a time we can read. Send a time with its offset, such as 2026-12-24T18:00:00+01:00.",
                "2027-03-28T18:00:00|2027-03-28T18:00:00 has no offset, so it could be in any time zone. Send 2027-03-28T18:00:00Z for UTC, or an offset such as +01:00.",
                "2027-03-28T24:00:00+02:00|2027-03-28T24:00:00+02:00: a day has no hour 24. For its end send 2027-03-29T00:00:00+02:00.",
                "2027-02-30T24:00Z|2027-02-30T24:00Z is not a date in the calendar. Send a time with its offset, such as 2026-12-24T18:00:00+01:00.",
                "2027-03-28T18:00:00 02:00|2027-03-28T18:00:00 02:00 has a space before its offset. In a URL, write %2B for the plus sign.",
                "''|This is not a time we can read. Send a time with its offset, such as 2026-12-24T18:00:00+01:00.",
            })
    void invalidTimesAreExplained(String text, String message) {
        assertThat(TimeText.read(text)).isEmpty();
        assertThat(TimeText.explain(text)).isEqualTo(message);
    }

    @Test
    void longTextIsNotRepeated() {
        assertThat(TimeText.explain("x".repeat(41))).startsWith("This is not a time");
    }

    @Test
    void timesAreReadWhateverTheirOffset() {
        assertThat(TimeText.read("2026-12-24T18:00:00+01:00"))
                .contains(Instant.parse("2026-12-24T17:00:00Z"));
    }

    @ParameterizedTest
    @CsvSource({
        "PT1S, 1 second",
        "PT90S, 90 seconds",
        "PT1M, 1 minute",
        "PT36H, 36 hours",
        "PT8784H, 366 days",
        "PT0.25S, 250 milliseconds"
    })
    void durationsAreWrittenInWords(Duration duration, String words) {
        assertThat(TimeText.inWords(duration)).isEqualTo(words);
    }
}
