package com.rechain.dao.notification.mail.check;

import com.rechain.dao.notification.facts.copy.KnownProposal;
import com.rechain.dao.notification.facts.copy.Proposals;
import com.rechain.dao.notification.facts.recipient.Contacts;
import com.rechain.dao.notification.facts.recipient.ElectorateAudience;
import com.rechain.dao.notification.facts.recipient.MailLink;
import com.rechain.dao.notification.mail.MailConfig;
import com.rechain.dao.notification.mail.queue.ClaimedMail;
import com.rechain.dao.notification.mail.queue.InviteeMails;
import com.rechain.dao.notification.news.feed.NotificationEvent;
import com.rechain.dao.notification.news.preference.ChosenPreferences;
import com.rechain.dao.notification.news.preference.Preferences;
import com.rechain.dao.notification.news.preference.Timing;
import com.rechain.dao.platform.domain.userservice.Contact;
import com.rechain.dao.platform.domain.userservice.ElectorateApi.InviteeContact;
import com.rechain.dao.platform.domain.userservice.MailInvitee;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Decides whether an invitee gets a mail about a vote. A request to vote needs an open vote, the
 * invitation must be open, and the invitee must not have unsubscribed.
 */
@ApplicationScoped
public class InviteeMailCheck {
    private final ElectorateAudience electorates;
    private final Contacts contacts;
    private final InvitationCheck invitations;
    private final Preferences preferences;
    private final Proposals proposals;
    private final MailConfig config;
    private final Clock clock;

    InviteeMailCheck(
            ElectorateAudience electorates,
            Contacts contacts,
            InvitationCheck invitations,
            Preferences preferences,
            Proposals proposals,
            MailConfig config,
            Clock clock) {
        this.electorates = electorates;
        this.contacts = contacts;
        this.invitations = invitations;
        this.preferences = preferences;
        this.proposals = proposals;
        this.config = config;
        this.clock = clock;
    }

    /** The facts about the invitees of one vote, by invitation and by link. */
    private record VoteFacts(
            boolean isOpen,
            Map<UUID, InviteeContact> people,
            Map<UUID, MailLink> links,
            Function<MailInvitee, Timing> invitationTimings,
            ChosenPreferences chosen) {}

    /** Returns a lookup of the content of each invitee mail; empty if it is not to be sent. */
    public Function<ClaimedMail, Optional<InviteeVoteNews>> newsOf(List<ClaimedMail> mails) {
        Function<UUID, VoteFacts> votes = BatchLookup.oncePerKey(id -> facts(id, mails));
        return mail -> newsIfWanted(mail, votes.apply(proposalId(mail)));
    }

    private VoteFacts facts(UUID proposalId, List<ClaimedMail> mails) {
        KnownProposal proposal = proposals.find(proposalId).orElseThrow();
        List<UUID> invitationIds =
                mails.stream()
                        .filter(mail ->
                                InviteeMails.isInviteeMail(mail)
                                        && proposalId(mail).equals(proposalId))
                        .map(InviteeMails::invitationId)
                        .toList();
        Map<UUID, InviteeContact> people = electorates.invitees(proposal.spaceId(), invitationIds);
        Map<UUID, MailLink> links =
                contacts.links(
                        people.values().stream()
                                .flatMap(one -> Stream.ofNullable(one.linkId()))
                                .toList());
        List<UUID> readers =
                people.values().stream()
                        .flatMap(one -> Stream.ofNullable(one.reader()))
                        .map(Contact::id)
                        .toList();
        return new VoteFacts(
                proposal.isOpenAt(clock.instant()),
                people,
                links,
                invitations.timings(links.values()),
                preferences.of(readers));
    }

    private Optional<InviteeVoteNews> newsIfWanted(ClaimedMail mail, VoteFacts facts) {
        NotificationEvent news = InviteeMails.news(mail);
        InviteeContact person = facts.people().get(InviteeMails.invitationId(mail));
        if (person == null
                || (news.kind().asksToVote() && !facts.isOpen())
                || !(facts.links().get(person.linkId()) instanceof MailLink.Open link)) {
            return Optional.empty();
        }
        Contact reader = Objects.requireNonNull(person.reader());
        MailInvitee invitee = Objects.requireNonNull(link.invitee());
        boolean isWanted =
                facts.invitationTimings().apply(invitee) != Timing.NEVER
                        && facts.chosen()
                                        .timingsFor(reader.id(), news.kind(), news.spaceId())
                                        .mail()
                                != Timing.NEVER;
        return isWanted
                ? Optional.of(
                        new InviteeVoteNews(news, reader, path(link, proposalId(mail)), invitee))
                : Optional.empty();
    }

    /** With a custom front end ({@code proposalPath} is set), uses the plain invitation link. */
    private String path(MailLink.Open link, UUID proposalId) {

        return config.proposalPath().isPresent()
                ? link.path()
                : link.leadingTo("proposal", proposalId);
    }

    private static UUID proposalId(ClaimedMail mail) {
        return Objects.requireNonNull(InviteeMails.news(mail).proposalId());
    }
}
