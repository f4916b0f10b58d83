package com.rechain.dao.notification.routing.announcement;

import com.rechain.dao.notification.NotificationConfig;
import com.rechain.dao.notification.facts.backfill.SpaceBackfill;
import com.rechain.dao.notification.facts.copy.KnownProposal;
import com.rechain.dao.notification.facts.copy.Proposals;
import com.rechain.dao.notification.facts.copy.ReminderTime;
import com.rechain.dao.notification.facts.kind.VoteMessage;
import com.rechain.dao.notification.facts.recipient.Audiences;
import com.rechain.dao.notification.facts.recipient.ElectorateAudience;
import com.rechain.dao.notification.facts.recipient.MentionLookup;
import com.rechain.dao.notification.facts.recipient.RecipientPage;
import com.rechain.dao.notification.news.preference.NotificationKind;
import com.rechain.dao.notification.news.preference.Preferences;
import com.rechain.dao.notification.news.preference.Timing;
import com.rechain.dao.platform.storage.replica.monitor.ReplicaPace;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Delivers announcements (notifications for many people), page by page. Before each page it checks
 * that the announcement still applies, because a vote can be canceled meanwhile.
 */
@ApplicationScoped
public class Announcer {
    private static final int BATCH_SIZE = 8;

    private final Announcements announcements;
    private final Proposals proposals;
    private final SpaceBackfill spaces;
    private final ElectorateAudience electorates;
    private final Audiences audiences;
    private final MentionLookup mentioned;
    private final Preferences preferences;
    private final NotificationConfig.Announcements config;
    private final ReplicaPace pace;
    private final Clock clock;

    Announcer(
            Announcements announcements,
            Proposals proposals,
            SpaceBackfill spaces,
            ElectorateAudience electorates,
            Audiences audiences,
            MentionLookup mentioned,
            Preferences preferences,
            NotificationConfig config,
            ReplicaPace pace,
            Clock clock) {
        this.announcements = announcements;
        this.proposals = proposals;
        this.spaces = spaces;
        this.electorates = electorates;
        this.audiences = audiences;
        this.mentioned = mentioned;
        this.preferences = preferences;
        this.config = config.announcements();
        this.pace = pace;
        this.clock = clock;
    }

    /**
     * Delivers the oldest announcements. Returns whether more may be due. If another service does
     * not respond, the announcement is continued when its lease has ended.
     */
    public boolean deliverDue() {
        List<Announcement> due = announcements.due(BATCH_SIZE);
        for (Announcement announcement : due) {
            Optional<Announcement> next = announcements.lease(announcement);
            while (next.isPresent()) {
                next = deliverPage(next.get());
                next.ifPresent(_ -> pace.awaitReplica());
            }
        }
        return due.size() == BATCH_SIZE;
    }

    private Optional<Announcement> deliverPage(Announcement announcement) {
        Optional<KnownProposal> proposal =
                proposals
                        .find(announcement.proposalId())
                        .filter(known -> stillApplies(announcement.news().kind(), known));
        if (proposal.isEmpty()) {
            announcements.drop(announcement);
            return Optional.empty();
        }
        // Import the space first, so that members who left before the installation are skipped.
        spaces.importIfMissing(announcement.spaceId());
        return announcements.notifyPage(announcement, nextRecipients(announcement, proposal.get()));
    }

    private boolean stillApplies(NotificationKind kind, KnownProposal proposal) {
        return !kind.asksToVote() || proposal.isOpenAt(clock.instant());
    }

    private RecipientPage nextRecipients(Announcement announcement, KnownProposal proposal) {
        UUID after = announcement.lastNotifiedId();
        return switch (announcement.news().kind()) {
            case VOTE_OPENED ->
                    announcement.news().isWithdrawal()
                                    || proposal.kind()
                                            .sends(VoteMessage.OPENING_WITHOUT_BALLOT_CHECK)
                            ? audiences.of(proposal).all(proposal, after, config.page())
                            : electorates.withoutBallot(
                                    proposal.id(), proposal.spaceId(), after, config.page());
            case VOTE_ENDS_SOON -> toRemind(announcement, proposal);
            case RESULT -> audiences.of(proposal).all(proposal, after, config.page());
            case MENTION ->
                    new RecipientPage(
                            mentioned.in(proposal.spaceId(), announcement.handles()), null);
            case INVITED,
                    JOINED,
                    JOIN_REQUESTED,
                    DELEGATION,
                    REPLY,
                    MODERATION,
                    EXECUTION_FAILED,
                    MEMBERSHIP_CHANGED,
                    TRUSTEE ->
                    throw new IllegalStateException(
                            announcement.news().kind() + " is told at once, not announced");
        };
    }

    /** The next voters to remind. Before the regular time, only those who get a daily summary. */
    private RecipientPage toRemind(Announcement announcement, KnownProposal proposal) {
        RecipientPage page =
                audiences
                        .of(proposal)
                        .missingVoters(proposal, announcement.lastNotifiedId(), config.page());
        if (announcement.news().actorId() != null
                || ReminderTime.regularIfUpcoming(proposal, clock.instant()).isEmpty()) {
            return page;
        }
        List<UUID> readers =
                preferences
                        .of(page.ids(), NotificationKind.VOTE_ENDS_SOON, proposal.spaceId())
                        .entrySet()
                        .stream()
                        .filter(person -> person.getValue().mail() == Timing.DAILY)
                        .map(Map.Entry::getKey)
                        .sorted()
                        .toList();
        return new RecipientPage(readers, page.next());
    }
}
