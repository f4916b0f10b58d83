package com.rechain.dao.notification.routing.announcement;

import com.rechain.dao.notification.facts.copy.KnownProposal;
import com.rechain.dao.notification.facts.copy.Proposals;
import com.rechain.dao.notification.facts.copy.ReminderTime;
import com.rechain.dao.notification.facts.kind.VoteMessage;
import com.rechain.dao.notification.news.feed.NotificationEvent;
import com.rechain.dao.notification.news.preference.NotificationKind;
import com.rechain.dao.platform.id.Ids;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/**
 * Reminds voters without a ballot, before the end or when an admin asks for it. Whether a vote
 * needs its planned reminder is decided when it is due: the end may have moved since the vote
 * began, or the vote may be over.
 */
@ApplicationScoped
public class Reminders {
    /** The minimum time from any reminder to the next one that an admin requests. */
    public static final Duration MIN_INTERVAL = Duration.ofHours(4);

    /** The scheduled reminder is skipped if an admin has sent one within this time. */
    private static final Duration SCHEDULED_MIN_INTERVAL = Duration.ofHours(1);

    private static final int BATCH_SIZE = 50;

    private final Proposals proposals;
    private final Announcements announcements;
    private final Clock clock;

    Reminders(Proposals proposals, Announcements announcements, Clock clock) {
        this.proposals = proposals;
        this.announcements = announcements;
        this.clock = clock;
    }

    /** Announces the reminders that are due. Returns the number of votes checked. */
    @Transactional
    public int announceDue() {
        Instant now = clock.instant();
        List<KnownProposal> due = proposals.takeDueReminders(now, BATCH_SIZE);
        due.stream()
                .filter(proposal -> proposal.isOpenAt(now))
                .filter(proposal ->
                        ReminderTime.regularIfUpcoming(proposal, now).isPresent()
                                || proposals.markReminded(
                                        proposal.id(), now, SCHEDULED_MIN_INTERVAL))
                .forEach(proposal -> announcements.add(reminder(proposal.id(), proposal)));
        return due.size();
    }

    /**
     * Sends a reminder for an admin, unless the last one was less than {@link #MIN_INTERVAL} ago.
     */
    @Transactional
    public RemindOutcome remindNow(KnownProposal proposal, UUID adminId) {
        if (!proposal.kind().sends(VoteMessage.REMINDER)) {
            return new RemindOutcome.NoReminders();
        }
        Instant now = clock.instant();
        if (!proposal.isOpenAt(now)) {
            return new RemindOutcome.NotOpen();
        }
        if (!proposals.markReminded(proposal.id(), now, MIN_INTERVAL)) {
            Instant last = proposals.remindedAt(proposal.id()).orElse(now);
            return new RemindOutcome.TooSoon(Duration.between(now, last.plus(MIN_INTERVAL)));
        }
        // It needs a new subject id, because a person gets one notification for each subject.
        announcements.add(reminder(Ids.next(), proposal).withActor(adminId));
        return new RemindOutcome.Announced();
    }

    private static NotificationEvent reminder(UUID subjectId, KnownProposal proposal) {
        return NotificationEvent.ofProposal(NotificationKind.VOTE_ENDS_SOON, subjectId, proposal);
    }
}
