package com.rechain.dao.notification.mail.sending;

import com.rechain.dao.notification.mail.MailConfig;
import com.rechain.dao.notification.mail.queue.AttemptedMail;
import com.rechain.dao.notification.mail.queue.ClaimedMail;
import com.rechain.dao.notification.mail.queue.MailQueue;
import com.rechain.dao.notification.mail.queue.NotificationMails;
import com.rechain.dao.notification.mail.queue.SendResult;
import com.rechain.dao.platform.background.schedule.DueWork;
import com.rechain.dao.platform.runtime.failure.RetryLog;
import com.rechain.dao.platform.storage.replica.monitor.ReplicaPace;
import io.quarkus.scheduler.Scheduled;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jboss.logging.Logger;

/** Collects and sends the mails that are due, in every instance. */
@ApplicationScoped
public class MailScheduler {
    private static final Logger LOG = Logger.getLogger(MailScheduler.class);

    private final DueWork work;
    private final NotificationMails notifications;
    private final MailQueue queue;
    private final MailDispatch dispatch;
    private final MailConfig config;
    private final ReplicaPace pace;
    private final BooleanSupplier isDue;

    MailScheduler(
            NotificationMails notifications,
            MailQueue queue,
            MailDispatch dispatch,
            MailConfig config,
            ReplicaPace pace,
            DueWork work) {
        this.work = work;
        isDue =
                work.watch(
                        "mails",
                        now -> List.of(MailQueue.anyDue(now), NotificationMails.anyDue(now)));
        this.pace = pace;
        this.notifications = notifications;
        this.queue = queue;
        this.dispatch = dispatch;
        this.config = config;
    }

    @Scheduled(
            every = "${dao.mail.every:1s}",
            concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void tick() throws InterruptedException {
        if (!isDue.getAsBoolean()) {
            return;
        }
        if (config.enabled()) {
            dispatch.run(this::claim);
        } else {
            dropAllDue();
        }
    }

    private void dropAllDue() {
        List<ClaimedMail> mails = claim(config.batch());
        while (!mails.isEmpty()) {
            queue.recordResults(
                    mails.stream()
                            .map(mail ->
                                    new AttemptedMail(
                                            mail, new SendResult.Dropped("Mail is turned off")))
                            .toList());
            mails = claim(config.batch());
        }
    }

    /**
     * Claims due mails; if there are none, first turns due notifications into mails. Returns none
     * during shutdown, or if the database is down.
     */
    private List<ClaimedMail> claim(int limit) {
        try {
            pace.awaitReplica();
            List<ClaimedMail> mails =
                    work.isStopping() || !queue.hasDue() ? List.of() : queue.claim(limit);
            return mails.isEmpty()
                            && !work.isStopping()
                            && notifications.hasDue()
                            && notifications.collect() > 0
                    ? queue.claim(limit)
                    : mails;
        } catch (RuntimeException e) {
            RetryLog.failedTo("look for due mails", LOG, e);
            return List.of();
        }
    }
}
