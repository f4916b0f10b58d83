package com.rechain.dao.user.spaces.members.invitation.sending;

import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.user.spaces.core.limit.SpaceLimits;
import com.rechain.dao.user.spaces.core.register.ReservedMembership;
import com.rechain.dao.user.spaces.core.register.ReservedMemberships;
import com.rechain.dao.user.spaces.members.invitation.Invitation;
import com.rechain.dao.user.spaces.members.invitation.InvitationMails;
import com.rechain.dao.user.spaces.members.invitation.InvitationOffer;
import com.rechain.dao.user.spaces.members.invitation.Invitations;
import com.rechain.dao.user.spaces.members.invitation.Invitee;
import com.rechain.dao.user.spaces.members.invitation.validity.InvitationAssessment;
import com.rechain.dao.user.spaces.members.invitation.validity.InvitationReview;
import com.rechain.dao.user.spaces.members.invitation.validity.InvitationValidityQueries;
import com.rechain.dao.user.spaces.members.invitation.validity.InvitedPerson;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the status of each person in an uploaded list, and invites those who are new or get another
 * role or weight. It does not lock the roster, so people can join and votes can start meanwhile.
 * Accepting an invitation repeats the checks.
 */
@ApplicationScoped
public class BulkInvitations {
    private final Invitations invitations;
    private final InvitationReview review;
    private final InvitationMails mails;
    private final SpaceLimits limits;
    private final Primary primary;
    private final Clock clock;
    private final ReservedMemberships reservations;

    BulkInvitations(
            Invitations invitations,
            InvitationReview review,
            InvitationMails mails,
            SpaceLimits limits,
            Primary primary,
            Clock clock,
            ReservedMemberships reservations) {
        this.reservations = reservations;
        this.invitations = invitations;
        this.review = review;
        this.mails = mails;
        this.limits = limits;
        this.primary = primary;
        this.clock = clock;
    }

    /** An account or an email address, and the offer to it. */
    public record Entry(Invitee invitee, InvitationOffer offer) {}

    /** The status of each entry, in the same order. Writes nothing. */
    public List<InviteeStatus> preview(UUID spaceId, List<Entry> entries) {
        InvitationAssessment assessment =
                primary.call(c ->
                        InvitationAssessment.of(
                                new InvitationValidityQueries(c, spaceId),
                                invitees(entries),
                                clock.instant()));
        return statuses(spaceId, entries, assessment);
    }

    /**
     * Invites the entries whose status {@link InviteeStatus#isSent}. The caller has checked that
     * the inviter may give each role.
     *
     * @return the status that each entry had before, in the same order
     * @throws ProblemException if the space is closed, or may not send so many today
     */
    @Transactional(TxType.MANDATORY)
    public List<InviteeStatus> send(UUID spaceId, List<Entry> entries, UUID inviter) {
        InvitationAssessment assessment = review.reviewPeople(spaceId, invitees(entries));
        List<InviteeStatus> statuses = statuses(spaceId, entries, assessment);
        List<Entry> due =
                IntStream.range(0, entries.size())
                        .filter(i -> statuses.get(i).isSent())
                        .mapToObj(entries::get)
                        .toList();
        if (due.isEmpty()) {
            return statuses;
        }
        if (!mails.isWithinDailyLimit(spaceId, due.size())) {
            throw new ProblemException(tooManyMails());
        }
        Duration validFor =
                invitations.lifetimeCoveringMeetings(spaceId, Invitations.DEFAULT_LIFETIME);
        for (Entry entry : due) {
            Invitation earlier = assessment.valid(entry.invitee()).orElse(null);
            invitations.replace(
                    earlier, spaceId, entry.invitee(), entry.offer(), validFor, inviter);
        }
        limits.requireWithinInvitationLimit(spaceId);
        return statuses;
    }

    private List<InviteeStatus> statuses(
            UUID spaceId, List<Entry> entries, InvitationAssessment assessment) {
        Set<String> mailboxes =
                entries.stream()
                        .map(BulkInvitations::mailbox)
                        .filter(Objects::nonNull)
                        .collect(Collectors.toSet());
        Map<String, InvitedPerson> answerers =
                primary.call(
                        c -> new InvitationValidityQueries(c, spaceId).lastRespondents(mailboxes));
        Set<String> reservedMailboxes = findReservedMailboxes(spaceId, entries, assessment);
        Instant now = clock.instant();
        Set<InvitedPerson> seen = new HashSet<>();
        List<InviteeStatus> statuses = new ArrayList<>();
        for (Entry entry : entries) {
            InvitedPerson person = assessment.person(entry.invitee());
            Invitation pending =
                    assessment
                            .valid(entry.invitee())
                            .filter(one -> one.isPendingAt(now))
                            .orElse(null);
            InviteeStatus status =
                    reservedMailboxes.contains(person.mailbox())
                            ? InviteeStatus.MEMBER
                            : InviteeStatus.of(
                                    person, answerers.get(mailbox(entry)), pending, entry.offer());
            statuses.add(seen.add(person) ? status : InviteeStatus.REPEATED);
        }
        return statuses;
    }

    /** The confirmed emails of the listed accounts that have a reserved membership. */
    private Set<String> findReservedMailboxes(
            UUID spaceId, List<Entry> entries, InvitationAssessment assessment) {
        List<String> confirmed =
                entries.stream()
                        .filter(entry -> mailbox(entry) == null)
                        .flatMap(entry ->
                                Stream.ofNullable(assessment.person(entry.invitee()).mailbox()))
                        .toList();
        return reservations.forMailboxes(spaceId, confirmed).stream()
                .map(ReservedMembership::mailbox)
                .collect(Collectors.toCollection(HashSet::new));
    }

    private static @Nullable String mailbox(Entry entry) {
        return entry.invitee() instanceof Invitee.Address address ? address.mailbox() : null;
    }

    private static List<Invitee> invitees(List<Entry> entries) {
        return entries.stream().map(Entry::invitee).toList();
    }

    private static Problem tooManyMails() {
        return PlatformProblem.TOO_MANY_REQUESTS
                .with(
                        "At most %d mails a day can go out for a space. Send the rest of the list tomorrow."
                                .formatted(InvitationMails.MAX_PER_DAY))
                .retryAfter(Duration.ofHours(1));
    }
}
