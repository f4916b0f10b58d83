package com.rechain.dao.notification.mail.meeting.compose;

import com.rechain.dao.notification.facts.recipient.Contacts;
import com.rechain.dao.notification.facts.recipient.ElectorateAudience;
import com.rechain.dao.notification.facts.recipient.MailLink;
import com.rechain.dao.notification.mail.check.InvitationCheck;
import com.rechain.dao.notification.mail.meeting.MeetingMail;
import com.rechain.dao.notification.mail.meeting.MeetingMailKind;
import com.rechain.dao.notification.news.preference.ChosenPreferences;
import com.rechain.dao.notification.news.preference.NotificationKind;
import com.rechain.dao.notification.news.preference.Preferences;
import com.rechain.dao.notification.news.preference.Timing;
import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingDetails;
import com.rechain.dao.platform.domain.meeting.MeetingForm;
import com.rechain.dao.platform.domain.meeting.MeetingState;
import com.rechain.dao.platform.domain.meeting.MeetingVote;
import com.rechain.dao.platform.domain.userservice.BulkCalls;
import com.rechain.dao.platform.domain.userservice.Contact;
import com.rechain.dao.platform.domain.userservice.ElectorateApi;
import com.rechain.dao.platform.domain.userservice.ElectorateApi.InviteeContact;
import com.rechain.dao.platform.domain.userservice.ElectorateApi.RegisterEntry;
import com.rechain.dao.platform.domain.userservice.IdsRequest;
import com.rechain.dao.platform.domain.userservice.MailInvitee;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/**
 * Decides who still gets a queued mail about a meeting. The mail must not be outdated, and its
 * recipient must still be a member or an invitee.
 */
@ApplicationScoped
class MeetingMailCheck {
    private final ElectorateApi users;
    private final ElectorateAudience electorates;
    private final Contacts contacts;
    private final InvitationCheck invitations;
    private final Preferences preferences;
    private final Clock clock;

    MeetingMailCheck(
            @RestClient ElectorateApi users,
            ElectorateAudience electorates,
            Contacts contacts,
            InvitationCheck invitations,
            Preferences preferences,
            Clock clock) {
        this.users = users;
        this.electorates = electorates;
        this.contacts = contacts;
        this.invitations = invitations;
        this.preferences = preferences;
        this.clock = clock;
    }

    /**
     * The readers who should still get these mails, by recipient id. Throws if a service does not
     * respond.
     */
    Map<UUID, MeetingMailRecipient> readers(
            Meeting meeting, MeetingMailKind kind, List<MeetingMail> mails) {
        if (kind.asksToTakePart() && isOver(meeting)) {
            return Map.of();
        }
        Collection<InviteeContact> invited =
                electorates
                        .invitees(
                                meeting.spaceId(),
                                mails.stream()
                                        .filter(MeetingMail::invited)
                                        .map(MeetingMail::recipientId)
                                        .toList())
                        .values();
        Map<UUID, UUID> accounts = new HashMap<>();
        mails.stream()
                .filter(mail -> !mail.invited())
                .forEach(mail -> accounts.put(mail.recipientId(), mail.recipientId()));
        // An invitee who has joined meanwhile gets the mail of a member.
        invited.forEach(one ->
                Optional.ofNullable(one.memberId())
                        .ifPresent(id -> accounts.put(one.invitationId(), id)));
        Map<UUID, MeetingMailRecipient> readers = invitees(invited, kind);
        Map<UUID, MeetingMailRecipient> members = members(meeting, kind, accounts.values());
        accounts.forEach((recipient, account) ->
                Optional.ofNullable(members.get(account))
                        .ifPresent(reader -> readers.put(recipient, reader)));
        return readers;
    }

    /** Only a postal meeting ends by the clock; a live one may run past its planned end. */
    private boolean isOver(Meeting meeting) {
        MeetingDetails details = meeting.details();
        return meeting.state() != MeetingState.NOTICED
                || (details.form() == MeetingForm.POSTAL
                        && !clock.instant().isBefore(details.endsAt()));
    }

    private Map<UUID, MeetingMailRecipient> members(
            Meeting meeting, MeetingMailKind kind, Collection<UUID> accountIds) {
        Collection<UUID> wanted =
                kind == MeetingMailKind.REMINDER ? toRemind(meeting, accountIds) : accountIds;
        Map<UUID, Contact> people = contacts.findByAccount(wanted);
        List<RegisterEntry> members =
                BulkCalls.of(
                        wanted, some -> users.registered(meeting.spaceId(), new IdsRequest(some)));
        Map<UUID, MeetingMailRecipient> readers = new HashMap<>();
        for (RegisterEntry member : members) {
            Contact contact = people.get(member.id());
            if (contact != null && contact.address() != null) {
                readers.put(member.id(), new MeetingMailRecipient(contact, null));
            }
        }
        return readers;
    }

    /** Filters the members to those who want reminders, and lack a ballot on an open item. */
    private List<UUID> toRemind(Meeting meeting, Collection<UUID> accountIds) {
        ChosenPreferences chosen = preferences.of(List.copyOf(accountIds));
        Set<UUID> remaining = new HashSet<>(accountIds);
        remaining.removeIf(id ->
                chosen.timingsFor(id, NotificationKind.VOTE_ENDS_SOON, meeting.spaceId()).mail()
                        == Timing.NEVER);
        List<UUID> missing = new ArrayList<>();
        for (MeetingVote vote : meeting.votes()) {
            if (vote.outcome() == null) {
                missing.addAll(electorates.missingAmong(vote.proposalId(), false, remaining));
                missing.forEach(remaining::remove);
            }
        }
        return missing;
    }

    private Map<UUID, MeetingMailRecipient> invitees(
            Collection<InviteeContact> invited, MeetingMailKind kind) {
        Map<UUID, MailLink> links =
                contacts.links(
                        invited.stream().flatMap(one -> Stream.ofNullable(one.linkId())).toList());
        Map<UUID, MeetingMailRecipient> readers = new HashMap<>();
        for (InviteeContact one : invited) {
            if (one.memberId() == null && links.get(one.linkId()) instanceof MailLink.Open link) {
                readers.put(
                        one.invitationId(),
                        new MeetingMailRecipient(Objects.requireNonNull(one.reader()), link));
            }
        }
        if (kind.followsPreferences(/* isInvitee= */ true)) {
            Function<MailInvitee, Timing> timings = invitations.timings(links.values());
            readers.values()
                    .removeIf(reader ->
                            timings.apply(Objects.requireNonNull(reader.invitee()))
                                    == Timing.NEVER);
        }
        return readers;
    }
}
