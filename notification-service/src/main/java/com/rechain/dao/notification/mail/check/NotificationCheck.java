package com.rechain.dao.notification.mail.check;

import com.rechain.dao.notification.mail.queue.InvitationMailReports;
import com.rechain.dao.notification.news.feed.Notification;
import com.rechain.dao.notification.news.feed.NotificationEvent;
import com.rechain.dao.notification.news.preference.NotificationKind;
import com.rechain.dao.notification.news.preference.Timing;
import com.rechain.dao.platform.domain.userservice.Contact;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/** Removes a mail's notifications that are outdated, repeated or turned off by the recipient. */
@ApplicationScoped
public class NotificationCheck {
    private final InvitationMailReports reports;

    NotificationCheck(InvitationMailReports reports) {
        this.reports = reports;
    }

    /**
     * The notifications that stay in the mail. Throws if a service does not respond.
     *
     * @param all the notifications in one mail, the oldest first
     */
    public List<Notification> remaining(
            List<Notification> all, Contact reader, ValidityFacts facts) {
        List<Notification> remaining = new ArrayList<>();
        for (Notification stored : all) {
            Notification one = byMoreUrgentKind(stored, reader, facts);
            UUID linkId = one.news().linkId();
            if (timing(one, facts) == Timing.NEVER) {
                if (linkId != null) {
                    reports.addUnsubscribed(linkId);
                }
            } else if (new NotificationValidity(one, reader, facts).isStillValid()) {
                remaining.add(one);
            }
        }
        return withoutRepeats(remaining);
    }

    /** A reply that mentions its reader is mailed as a mention, if that setting is more urgent. */
    private static Notification byMoreUrgentKind(
            Notification one, Contact reader, ValidityFacts facts) {
        if (one.news().kind() != NotificationKind.REPLY) {
            return one;
        }
        Notification mention = one.withKind(NotificationKind.MENTION);
        boolean moreUrgent = timing(mention, facts).compareTo(timing(one, facts)) < 0;
        return moreUrgent && new NotificationValidity(mention, reader, facts).isMentioned()
                ? mention
                : one;
    }

    private static Timing timing(Notification one, ValidityFacts facts) {
        NotificationEvent news = one.news();
        return facts.preferences()
                .get()
                .timingsFor(one.accountId(), news.kind(), news.spaceId())
                .mail();
    }

    /** Keeps one request to vote per proposal, and only each person's latest request to join. */
    static List<Notification> withoutRepeats(List<Notification> all) {
        Map<Object, Notification> once = new LinkedHashMap<>();
        for (Notification one : all) {
            NotificationEvent news = one.news();
            if (news.kind().asksToVote() && !news.isWithdrawal()) {
                once.putIfAbsent(Objects.requireNonNull(news.proposalId()), one);
            } else {
                once.put(
                        news.kind() == NotificationKind.JOIN_REQUESTED
                                ? ValidityFacts.actor(one)
                                : one.id(),
                        one);
            }
        }
        return List.copyOf(once.values());
    }
}
