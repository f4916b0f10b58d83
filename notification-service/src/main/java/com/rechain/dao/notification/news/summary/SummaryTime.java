package com.rechain.dao.notification.news.summary;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;

/** Computes when a daily summary is due. */
final class SummaryTime {
    private SummaryTime() {}

    /**
     * The first time after {@code since} at which it is {@code hour} o'clock in {@code zone}. If
     * daylight saving skips that hour, the time moves later by the gap; if it repeats the hour, the
     * first one counts.
     */
    static Instant next(Instant since, int hour, ZoneId zone) {
        LocalTime time = LocalTime.of(hour, 0);
        LocalDate date = since.atZone(zone).toLocalDate();
        Instant due = date.atTime(time).atZone(zone).toInstant();
        while (!due.isAfter(since)) {
            // This loop runs twice if the clocks go back across midnight.
            date = date.plusDays(1);
            due = date.atTime(time).atZone(zone).toInstant();
        }
        return due;
    }
}
