package com.rechain.dao.notification.mail.check;

import com.rechain.dao.notification.facts.copy.Delegations;
import com.rechain.dao.notification.facts.copy.Delegations.DelegationEdge;
import com.rechain.dao.notification.facts.copy.EndedExecutions;
import com.rechain.dao.notification.facts.copy.KnownProposal;
import com.rechain.dao.notification.facts.recipient.ElectorateAudience;
import com.rechain.dao.notification.facts.recipient.MailLink;
import com.rechain.dao.notification.news.feed.Notification;
import com.rechain.dao.notification.news.feed.NotificationEvent;
import com.rechain.dao.notification.news.feed.Variant;
import com.rechain.dao.notification.news.preference.ChosenPreferences;
import com.rechain.dao.notification.news.preference.NotificationKind;
import com.rechain.dao.notification.news.preference.Preferences;
import com.rechain.dao.platform.domain.proposalservice.ProposalServiceApi;
import com.rechain.dao.platform.domain.proposalservice.ProposalServiceApi.CommentState;
import com.rechain.dao.platform.domain.userservice.AccountInSpace;
import com.rechain.dao.platform.domain.userservice.AccountStanding;
import com.rechain.dao.platform.domain.userservice.BulkCalls;
import com.rechain.dao.platform.domain.userservice.IdsRequest;
import com.rechain.dao.platform.domain.userservice.PeopleApi;
import com.rechain.dao.platform.domain.userservice.PeopleApi.StandingsRequest;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/** Builds {@link ValidityFacts}: the lazy lookups that check a batch of mails before sending. */
@ApplicationScoped
public class ValidityFactsReader {
    private final PeopleApi users;
    private final ElectorateAudience electorates;
    private final ProposalServiceApi discussions;
    private final InvitationCheck invitations;
    private final Preferences preferences;
    private final Delegations delegations;
    private final EndedExecutions endedActions;
    private final Clock clock;

    ValidityFactsReader(
            @RestClient PeopleApi users,
            ElectorateAudience electorates,
            @RestClient ProposalServiceApi discussions,
            InvitationCheck invitations,
            Preferences preferences,
            Delegations delegations,
            EndedExecutions endedActions,
            Clock clock) {
        this.users = users;
        this.electorates = electorates;
        this.discussions = discussions;
        this.invitations = invitations;
        this.preferences = preferences;
        this.delegations = delegations;
        this.endedActions = endedActions;
        this.clock = clock;
    }

    /** The facts about these notifications, whose proposals and links were just read. */
    public ValidityFacts read(
            List<Notification> notifications,
            Map<UUID, KnownProposal> proposals,
            Map<UUID, MailLink> links) {
        return new ValidityFacts(
                clock.instant(),
                proposals,
                links,
                BatchLookup.once(() -> preferences(notifications, links)),
                BatchLookup.once(() -> standings(notifications)),
                BatchLookup.oncePerKey(proposalId -> missingVoters(notifications, proposalId)),
                BatchLookup.once(() -> comments(notifications)),
                BatchLookup.once(() -> mutes(notifications)),
                BatchLookup.once(() -> delegations(notifications)),
                BatchLookup.once(() ->
                        Set.copyOf(BulkCalls.of(proposals.keySet(), endedActions::filterEnded))));
    }

    private ChosenPreferences preferences(
            List<Notification> notifications, Map<UUID, MailLink> links) {
        invitations.applyUnsubscribedAddresses(links.values());
        return preferences.of(
                notifications.stream().map(Notification::accountId).distinct().toList());
    }

    private Map<AccountInSpace, AccountStanding> standings(List<Notification> notifications) {
        Stream<AccountInSpace> requesters =
                notifications.stream()
                        .filter(one -> one.news().kind() == NotificationKind.JOIN_REQUESTED)
                        .map(ValidityFacts::actor);
        List<AccountInSpace> people =
                Stream.concat(notifications.stream().map(ValidityFacts::reader), requesters)
                        .toList();
        List<AccountStanding> found =
                BulkCalls.of(
                        people, some -> users.standings(new StandingsRequest(some)).standings());
        return found.stream()
                .collect(
                        Collectors.toMap(
                                one -> new AccountInSpace(one.spaceId(), one.accountId()),
                                one -> one));
    }

    private Set<UUID> missingVoters(List<Notification> notifications, UUID proposalId) {
        Set<UUID> missing = new HashSet<>();
        for (NotificationKind kind :
                List.of(NotificationKind.VOTE_OPENED, NotificationKind.VOTE_ENDS_SOON)) {
            List<UUID> readers =
                    readers(
                            notifications,
                            news ->
                                    news.kind() == kind
                                            && !news.isWithdrawal()
                                            && proposalId.equals(news.proposalId()));
            // The opening is also sent to members whose delegate has voted: they can overrule it.
            boolean withRepresented = kind == NotificationKind.VOTE_OPENED;
            missing.addAll(electorates.missingAmong(proposalId, withRepresented, readers));
        }
        return missing;
    }

    private Map<UUID, CommentState> comments(List<Notification> notifications) {
        List<UUID> ids =
                notifications.stream()
                        .flatMap(one -> Stream.ofNullable(one.news().commentId()))
                        .toList();
        List<CommentState> found =
                BulkCalls.of(ids, some -> discussions.comments(new IdsRequest(some)));
        return found.stream().collect(Collectors.toMap(CommentState::id, comment -> comment));
    }

    private Set<AccountInSpace> mutes(List<Notification> notifications) {
        List<UUID> readers =
                readers(
                        notifications,
                        news ->
                                news.variant() == Variant.MUTED
                                        || news.variant() == Variant.UNMUTED);
        return Set.copyOf(BulkCalls.of(readers, some -> discussions.mutes(new IdsRequest(some))));
    }

    private Set<DelegationEdge> delegations(List<Notification> notifications) {
        List<DelegationEdge> given =
                notifications.stream()
                        .filter(one -> one.news().variant() == Variant.GIVEN)
                        .map(ValidityFacts::delegation)
                        .toList();
        return Set.copyOf(BulkCalls.of(given, delegations::findExisting));
    }

    private static List<UUID> readers(
            List<Notification> notifications, Predicate<NotificationEvent> filter) {
        return notifications.stream()
                .filter(one -> filter.test(one.news()))
                .map(Notification::accountId)
                .toList();
    }
}
