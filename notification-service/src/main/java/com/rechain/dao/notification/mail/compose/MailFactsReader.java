package com.rechain.dao.notification.mail.compose;

import com.rechain.dao.notification.facts.client.VoteResults;
import com.rechain.dao.notification.facts.copy.Proposals;
import com.rechain.dao.notification.facts.copy.SpaceTimeZones;
import com.rechain.dao.notification.facts.copy.Spaces;
import com.rechain.dao.notification.facts.recipient.Contacts;
import com.rechain.dao.notification.mail.check.BatchLookup;
import com.rechain.dao.notification.mail.queue.ClaimedMail;
import com.rechain.dao.notification.mail.render.MailButtons;
import com.rechain.dao.notification.mail.render.MailFacts;
import com.rechain.dao.notification.news.feed.Notification;
import com.rechain.dao.notification.news.feed.NotificationEvent;
import com.rechain.dao.notification.news.feed.Notifications;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Loads the data that notification mails show, from local tables and the other services. */
@ApplicationScoped
class MailFactsReader {
    private final Notifications notifications;
    private final Spaces spaces;
    private final SpaceTimeZones timeZones;
    private final Proposals proposals;
    private final Contacts contacts;
    private final VoteResults results;

    MailFactsReader(
            Notifications notifications,
            Spaces spaces,
            SpaceTimeZones timeZones,
            Proposals proposals,
            Contacts contacts,
            VoteResults results) {
        this.notifications = notifications;
        this.spaces = spaces;
        this.timeZones = timeZones;
        this.proposals = proposals;
        this.contacts = contacts;
        this.results = results;
    }

    /** The facts for these mails. Throws if user-service does not respond. */
    MailFacts read(List<ClaimedMail> mails) {
        return about(notifications.inMails(mails.stream().map(ClaimedMail::id).toList()));
    }

    /** The facts for these notifications, each of which is in a mail. */
    MailFacts about(List<Notification> batch) {
        Set<UUID> people = new HashSet<>(ids(batch, NotificationEvent::actorId));
        batch.forEach(notification -> people.add(notification.accountId()));
        return new MailFacts(
                batch.stream()
                        .collect(
                                Collectors.groupingBy(notification ->
                                        Objects.requireNonNull(notification.mailId()))),
                spaces.names(ids(batch, NotificationEvent::spaceId)),
                proposals.find(ids(batch, NotificationEvent::proposalId)),
                contacts.findByAccount(people),
                timeZones.timeZones(ids(batch, NotificationEvent::spaceId)),
                contacts.links(ids(batch, NotificationEvent::linkId)),
                BatchLookup.oncePerKey(results::find),
                BatchLookup.oncePerKey(proposalId -> ballotPaths(proposalId, batch)));
    }

    /** Fetches all readers' ballot links in one call. A batch has at most 1,000 readers. */
    private Map<UUID, String> ballotPaths(UUID proposalId, List<Notification> batch) {
        List<Notification> withPersonalLink =
                batch.stream()
                        .filter(one -> MailButtons.hasPersonalLink(one.news()))
                        .filter(one -> proposalId.equals(one.news().proposalId()))
                        .toList();
        return contacts.ballotLinks(
                Objects.requireNonNull(withPersonalLink.getFirst().news().spaceId()),
                proposalId,
                withPersonalLink.stream().map(Notification::accountId).distinct().toList());
    }

    private static Set<UUID> ids(
            List<Notification> batch, Function<NotificationEvent, @Nullable UUID> id) {
        return batch.stream()
                .map(notification -> id.apply(notification.news()))
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
    }
}
