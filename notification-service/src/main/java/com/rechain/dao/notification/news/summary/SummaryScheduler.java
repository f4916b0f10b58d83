package com.rechain.dao.notification.news.summary;

import com.rechain.dao.notification.news.feed.Notifications;
import com.rechain.dao.notification.news.preference.DailySummaries;
import com.rechain.dao.platform.background.schedule.DueWork;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.scheduler.Scheduled;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.util.function.BooleanSupplier;

/** Plans daily summaries and releases those that are due, in every instance. */
@ApplicationScoped
public class SummaryScheduler {

    private final SummaryPlanner planner;
    private final Notifications notifications;
    private final BooleanSupplier isDue;
    private volatile boolean stopping;

    SummaryScheduler(SummaryPlanner planner, Notifications notifications, DueWork work) {
        isDue = work.watch("summaries", DailySummaries::anyDue);
        this.planner = planner;
        this.notifications = notifications;
    }

    void stop(@Observes ShutdownEvent event) {
        stopping = true;
    }

    @Scheduled(
            identity = "plan or tell daily summaries",
            every = "${dao.notification.announcements.every:1s}",
            concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void tick() {
        if (!isDue.getAsBoolean()) {
            return;
        }
        while (!stopping && notifications.tellSummaries() > 0) {
            // Repeat until nothing is due.
        }
        while (!stopping && planner.plan() > 0) {
            // Repeat until everything is planned.
        }
    }
}
