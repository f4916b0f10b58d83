package com.rechain.dao.notification.routing.announcement;

import com.rechain.dao.notification.facts.copy.Proposals;
import com.rechain.dao.platform.background.schedule.DueWork;
import io.quarkus.scheduler.Scheduled;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.function.BooleanSupplier;

/** Delivers due reminders and announcements (notifications for many people), in every instance. */
@ApplicationScoped
public class AnnouncementScheduler {

    private final DueWork work;
    private final Reminders reminders;
    private final Announcer announcer;
    private final BooleanSupplier hasReminders;
    private final BooleanSupplier hasAnnouncements;

    AnnouncementScheduler(Reminders reminders, Announcer announcer, DueWork work) {
        this.work = work;
        hasAnnouncements = work.watch("announcements", Announcements::anyDue);
        hasReminders = work.watch("reminders", Proposals::anyDueReminder);
        this.reminders = reminders;
        this.announcer = announcer;
    }

    @Scheduled(
            identity = "tell people of a vote",
            every = "${dao.notification.announcements.every:1s}",
            concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void tick() {
        boolean remind = hasReminders.getAsBoolean();
        if (remind) {
            work.drain(() -> reminders.announceDue() > 0);
        }
        if (remind || hasAnnouncements.getAsBoolean()) {
            work.drain(announcer::deliverDue);
        }
    }
}
