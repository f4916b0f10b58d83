package com.rechain.dao.platform.background.schedule;

import java.time.Duration;
import java.util.List;

/**
 * The time for which the rows of a table are kept.
 *
 * @param column the instant from which a row's age is counted; an index must begin with it
 * @param isFrequent whether the table is cleaned every ten minutes instead of every hour
 */
public record Retention(String table, String column, Duration kept, boolean isFrequent) {
    /** The expiring tables of one service. Its class {@code Retentions} produces this bean. */
    public record Tables(List<Retention> retentions) {
        public static Tables of(Retention... retentions) {
            return new Tables(List.of(retentions));
        }
    }

    public static Retention hourly(String table, String column, Duration kept) {
        return new Retention(table, column, kept, false);
    }

    public static Retention frequent(String table, String column, Duration kept) {
        return new Retention(table, column, kept, true);
    }
}
