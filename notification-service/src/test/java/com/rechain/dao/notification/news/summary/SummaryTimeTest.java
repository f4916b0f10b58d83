package com.rechain.dao.notification.news.summary;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The time of the summary, also where the clocks change. */
class SummaryTimeTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "today,                         2026-01-10T05:59:59Z, 7,  Europe/Vienna,       2026-01-10T06:00:00Z",
        "tomorrow if the hour has come, 2026-01-10T06:00:00Z, 7,  Europe/Vienna,       2026-01-11T06:00:00Z",
        "midnight,                      2026-01-10T12:00:00Z, 0,  Asia/Tokyo,          2026-01-10T15:00:00Z",
        "a zone of half hours,          2026-01-10T00:00:00Z, 7,  Asia/Kolkata,        2026-01-10T01:30:00Z",
        "east of the date line,         2026-01-10T12:00:00Z, 7,  Pacific/Kiritimati,  2026-01-10T17:00:00Z",
        "after the clocks go forward,   2026-03-28T23:00:00Z, 7,  Europe/Vienna,       2026-03-29T05:00:00Z",
        "an hour that is skipped,       2026-03-29T00:30:00Z, 2,  Europe/Vienna,       2026-03-29T01:00:00Z",
        "the day after a skipped hour,  2026-03-29T01:00:00Z, 2,  Europe/Vienna,       2026-03-30T00:00:00Z",
        "midnight that is skipped,      2026-04-23T12:00:00Z, 0,  Africa/Cairo,        2026-04-23T22:00:00Z",
        "after the clocks go back,      2026-10-24T22:00:00Z, 7,  Europe/Vienna,       2026-10-25T06:00:00Z",
        "an hour that comes twice,      2026-10-24T22:00:00Z, 2,  Europe/Vienna,       2026-10-25T00:00:00Z",
        "not at its second time,        2026-10-25T00:00:00Z, 2,  Europe/Vienna,       2026-10-26T01:00:00Z",
        "nor during its second time,    2026-10-25T01:30:00Z, 2,  Europe/Vienna,       2026-10-26T01:00:00Z",
        "midnight that comes twice,     2010-11-07T02:45:00Z, 0,  America/St_Johns,    2010-11-08T03:30:00Z",
        "clocks that move half an hour, 2026-10-03T15:00:00Z, 2,  Australia/Lord_Howe, 2026-10-03T15:30:00Z",
        "a day that is skipped,         2011-12-29T18:00:00Z, 7,  Pacific/Apia,        2011-12-30T17:00:00Z"
    })
    void itIsTheSameLocalTimeEveryDay(
            String what, Instant since, int hour, ZoneId zone, Instant expected) {
        assertThat(SummaryTime.next(since, hour, zone)).isEqualTo(expected);
    }
}
