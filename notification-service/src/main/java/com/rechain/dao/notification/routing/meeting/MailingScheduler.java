package com.rechain.dao.notification.routing.meeting;

import com.rechain.dao.platform.background.schedule.DueWork;
import com.rechain.dao.platform.domain.userservice.ElectorateApi;
import com.rechain.dao.platform.storage.replica.monitor.ReplicaPace;
import io.quarkus.scheduler.Scheduled;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/**
 * Queues the mails of due mailings (one meeting mail to all members), in every instance. If
 * user-service does not respond, a mailing continues when its lease has ended.
 */
@ApplicationScoped
class MailingScheduler {
    private final BooleanSupplier isDue;
    private final MeetingMailings mailings;
    private final ElectorateApi users;
    private final ReplicaPace pace;
    private final DueWork work;

    MailingScheduler(
            MeetingMailings mailings,
            @RestClient ElectorateApi users,
            ReplicaPace pace,
            DueWork work) {
        this.mailings = mailings;
        this.users = users;
        this.pace = pace;
        this.work = work;
        isDue = work.watch("meeting mailings", MeetingMailings::anyDue);
    }

    @Scheduled(
            identity = "tell people of a meeting",
            every = "${dao.notification.announcements.every:1s}",
            concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void tick() {
        if (isDue.getAsBoolean()) {
            work.drain(this::queuePage);
        }
    }

    private boolean queuePage() {
        pace.awaitReplica();
        Optional<MeetingMailings.Mailing> due = mailings.lease();
        due.ifPresent(this::queue);
        return due.isPresent();
    }

    private void queue(MeetingMailings.Mailing mailing) {
        if (mailing.lastQueuedId() == null && mailing.kind().asksToTakePart()) {
            // The link in an invitee's mail must not expire before the meeting.
            users.keepInvitations(mailing.spaceId(), mailing.meetingId());
        }
        mailings.queue(mailing, users.register(mailing.spaceId(), mailing.lastQueuedId()));
    }
}
