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
     * the clocks skip that hour, it is as much later as they are moved; if they repeat it, the
     * first time counts.
     */
    static Instant next(Instant since, int hour, ZoneId zone) {
        LocalTime time = LocalTime.of(hour, 0);
        LocalDate date = since.atZone(zone).toLocalDate();
        Instant due = date.atTime(time).atZone(zone).toInstant();
        while (!due.isAfter(since)) {
            // Twice if the clocks go back over midnight.
            date = date.plusDays(1);
            due = date.atTime(time).atZone(zone).toInstant();
        }
        return due;
    }
}
