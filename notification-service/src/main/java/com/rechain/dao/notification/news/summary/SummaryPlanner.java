package com.rechain.dao.notification.news.summary;

import com.rechain.dao.notification.NotificationConfig;
import com.rechain.dao.notification.facts.recipient.Contacts;
import com.rechain.dao.notification.news.preference.DailySummaries;
import com.rechain.dao.notification.news.preference.DailySummaries.UnplannedSummary;
import com.rechain.dao.platform.domain.userservice.Contact;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Schedules the daily summaries of people who have notifications waiting. */
@ApplicationScoped
public class SummaryPlanner {
    private static final int BATCH_SIZE = 1_000;

    private final DailySummaries summaries;
    private final Contacts contacts;
    private final NotificationConfig config;

    SummaryPlanner(DailySummaries summaries, Contacts contacts, NotificationConfig config) {
        this.summaries = summaries;
        this.contacts = contacts;
        this.config = config;
    }

    /**
     * Schedules one batch of summaries, and returns its size; 0 if all are scheduled. Throws if
     * user-service does not respond.
     */
    public int plan() {
        List<UnplannedSummary> waiting = summaries.unplanned(BATCH_SIZE);
        Map<UUID, Contact> people =
                contacts.findByAccount(waiting.stream().map(UnplannedSummary::accountId).toList());
        // One update per instant: most people share a few time zones and hours.
        Map<Instant, List<UUID>> byTime =
                waiting.stream()
                        .collect(
                                Collectors.groupingBy(
                                        one -> dueAt(one, people.get(one.accountId())),
                                        Collectors.mapping(
                                                UnplannedSummary::accountId, Collectors.toList())));
        byTime.forEach(summaries::plan);
        return waiting.size();
    }

    private Instant dueAt(UnplannedSummary waiting, @Nullable Contact person) {
        Integer hour = waiting.hour();
        return SummaryTime.next(
                waiting.since(),
                hour == null ? config.summaryHour() : hour,
                zone(person == null ? null : person.timeZone()));
    }

    private ZoneId zone(@Nullable String name) {
        try {
            return name == null ? config.timeZone() : ZoneId.of(name);
        } catch (DateTimeException _) {
            return config.timeZone();
        }
    }
}
