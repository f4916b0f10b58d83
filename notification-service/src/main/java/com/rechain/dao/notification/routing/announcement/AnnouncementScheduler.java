package com.rechain.dao.notification.routing.announcement;

import com.rechain.dao.notification.facts.copy.Proposals;
import com.rechain.dao.platform.background.schedule.DueWork;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.scheduler.Scheduled;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.util.function.BooleanSupplier;

/** Looks for due reminders and announcements, in every instance. */
@ApplicationScoped
public class AnnouncementScheduler {

    private final Reminders reminders;
    private final Announcer announcer;
    private final BooleanSupplier hasReminders;
    private final BooleanSupplier hasAnnouncements;
    private volatile boolean stopping;

    AnnouncementScheduler(Reminders reminders, Announcer announcer, DueWork work) {
        hasAnnouncements = work.watch("announcements", Announcements::anyDue);
        hasReminders = work.watch("reminders", Proposals::anyDueReminder);
        this.reminders = reminders;
        this.announcer = announcer;
    }

    void stop(@Observes ShutdownEvent event) {
        stopping = true;
    }

    @Scheduled(
            identity = "tell people of a vote",
            every = "${dao.notification.announcements.every:1s}",
            concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void tick() {
        boolean remind = hasReminders.getAsBoolean();
        while (remind && !stopping && reminders.announceDue() > 0) {
            // Repeat until nothing is due.
        }
        boolean announce = remind || hasAnnouncements.getAsBoolean();
        while (announce && !stopping && announcer.tellSome()) {
            // Repeat until nothing is due.
        }
    }
}
