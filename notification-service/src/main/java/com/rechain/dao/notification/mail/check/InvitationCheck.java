package com.rechain.dao.notification.mail.check;

import com.rechain.dao.notification.facts.copy.LastSeenSpaceNames;
import com.rechain.dao.notification.facts.recipient.MailLink;
import com.rechain.dao.notification.mail.queue.ClaimedMail;
import com.rechain.dao.notification.mail.queue.InvitationMailReports;
import com.rechain.dao.notification.mail.unsubscribe.UnsubscribedAddresses;
import com.rechain.dao.notification.news.feed.NotificationEvent;
import com.rechain.dao.notification.news.feed.Notifications;
import com.rechain.dao.notification.news.preference.ChannelTimings;
import com.rechain.dao.notification.news.preference.ChosenPreferences;
import com.rechain.dao.notification.news.preference.NotificationKind;
import com.rechain.dao.notification.news.preference.Preferences;
import com.rechain.dao.notification.news.preference.Timing;
import com.rechain.dao.platform.domain.userservice.BulkCalls;
import com.rechain.dao.platform.domain.userservice.MailInvitee;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Applies the invitee's mail preferences to an invitation, whether it goes to an account or to a
 * mail address. If the invitee has unsubscribed, that is reported to the inviter.
 */
@ApplicationScoped
public class InvitationCheck {
    private final Preferences preferences;
    private final UnsubscribedAddresses addresses;
    private final Notifications notifications;
    private final LastSeenSpaceNames names;
    private final InvitationMailReports reports;

    InvitationCheck(
            Preferences preferences,
            UnsubscribedAddresses addresses,
            Notifications notifications,
            LastSeenSpaceNames names,
            InvitationMailReports reports) {
        this.preferences = preferences;
        this.addresses = addresses;
        this.notifications = notifications;
        this.names = names;
        this.reports = reports;
    }

    /** Notifies an account of an invitation, according to the account's preferences. */
    @Transactional
    public void notifyInvitee(NotificationEvent invitation, UUID accountId) {
        UUID spaceId = Objects.requireNonNull(invitation.spaceId());
        names.renew(spaceId, accountId);
        notifications.notifyAccounts(invitation, List.of(accountId));
        ChannelTimings timings =
                preferences
                        .of(List.of(accountId))
                        .timingsFor(accountId, invitation.kind(), spaceId);
        UUID linkId = invitation.linkId();
        if (linkId != null && timings.mail() == Timing.NEVER) {
            reports.addUnsubscribed(linkId);
        }
    }

    /** Returns a lookup of each invitee's mail timing. Also applies unsubscribed addresses. */
    public Function<MailInvitee, Timing> timings(Collection<MailLink> links) {
        Set<UUID> unsubscribed = applyUnsubscribedAddresses(links);
        ChosenPreferences chosen =
                preferences.of(
                        readers(links).stream()
                                .flatMap(reader -> Stream.ofNullable(reader.accountId()))
                                .toList());
        return reader -> {
            UUID accountId = reader.accountId();
            if (accountId == null) {
                return unsubscribed.contains(reader.mailboxId()) ? Timing.NEVER : Timing.AT_ONCE;
            }
            return chosen.timingsFor(accountId, NotificationKind.INVITED, reader.spaceId()).mail();
        };
    }

    /**
     * Holds back an invitation to a mail address, unless the reader wants it at once. A held mail
     * moves into the reader's daily summary, or is reported to the inviter as unsubscribed.
     *
     * @return why it is not sent; empty if it is to be sent
     */
    public Optional<String> holdBack(ClaimedMail mail, MailInvitee reader, Timing timing) {
        UUID linkId = Objects.requireNonNull(mail.linkId());
        return switch (mail.values().containsKey("requestedByReader") ? Timing.AT_ONCE : timing) {
            case AT_ONCE -> Optional.empty();
            case DAILY -> {
                notifyInvitee(
                        NotificationEvent.ofSpace(
                                        NotificationKind.INVITED, linkId, reader.spaceId())
                                .withActor(reader.invitedBy())
                                .withReason(mail.values().get("message"))
                                .withLink(linkId),
                        Objects.requireNonNull(reader.accountId()));
                yield Optional.of("It goes into the daily summary");
            }
            case NEVER -> {
                reports.addUnsubscribed(linkId);
                yield Optional.of("Its reader wants no invitations by mail");
            }
        };
    }

    /**
     * Returns the unsubscribed addresses of these links. If one has an account by now, the choice
     * becomes a preference of that account.
     */
    Set<UUID> applyUnsubscribedAddresses(Collection<MailLink> links) {
        List<MailInvitee> readers = readers(links);
        Set<UUID> unsubscribed =
                Set.copyOf(
                        BulkCalls.of(
                                readers.stream().map(MailInvitee::mailboxId).toList(),
                                addresses::filterUnsubscribed));
        for (MailInvitee reader : readers) {
            UUID accountId = reader.accountId();
            if (accountId != null && unsubscribed.contains(reader.mailboxId())) {
                addresses.moveTo(accountId, reader.mailboxId());
            }
        }
        return unsubscribed;
    }

    private static List<MailInvitee> readers(Collection<MailLink> links) {
        List<MailInvitee> readers = new ArrayList<>();
        for (MailLink link : links) {
            if (link instanceof MailLink.Open open && open.invitee() != null) {
                readers.add(open.invitee());
            }
        }
        return readers;
    }
}
