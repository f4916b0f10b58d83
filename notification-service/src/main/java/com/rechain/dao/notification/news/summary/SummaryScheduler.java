package com.rechain.dao.notification.news.summary;

import com.rechain.dao.notification.news.feed.Notifications;
import com.rechain.dao.notification.news.preference.DailySummaries;
import com.rechain.dao.platform.background.schedule.DueWork;
import io.quarkus.scheduler.Scheduled;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.function.BooleanSupplier;

/** Plans daily summaries and releases those that are due, in every instance. */
@ApplicationScoped
public class SummaryScheduler {

    private final DueWork work;
    private final SummaryPlanner planner;
    private final Notifications notifications;
    private final BooleanSupplier isDue;

    SummaryScheduler(SummaryPlanner planner, Notifications notifications, DueWork work) {
        this.work = work;
        isDue = work.watch("summaries", DailySummaries::anyDue);
        this.planner = planner;
        this.notifications = notifications;
    }

    @Scheduled(
            identity = "plan or tell daily summaries",
            every = "${dao.notification.announcements.every:1s}",
            concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void tick() {
        if (isDue.getAsBoolean()) {
            work.drain(() -> notifications.releaseDueSummaries() > 0);
            work.drain(() -> planner.plan() > 0);
        }
    }
}
