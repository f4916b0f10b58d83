package com.rechain.dao.user.spaces.members.invitation.admin;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.spaces.core.changelog.ChangeKind;
import com.rechain.dao.user.spaces.core.changelog.ChangeLog;
import com.rechain.dao.user.spaces.core.changelog.LoggedChange;
import com.rechain.dao.user.spaces.core.limit.SpaceLimits;
import com.rechain.dao.user.spaces.core.roster.MembershipState;
import com.rechain.dao.user.spaces.members.invitation.Invitation;
import com.rechain.dao.user.spaces.members.invitation.InvitationMails;
import com.rechain.dao.user.spaces.members.invitation.Invitations;
import com.rechain.dao.user.spaces.members.invitation.Invitee.Address;
import com.rechain.dao.user.spaces.members.invitation.validity.InvitationAssessment;
import com.rechain.dao.user.spaces.members.invitation.validity.InvitationReview;
import com.rechain.dao.user.spaces.members.invitation.validity.InvitationValidityQueries;
import com.rechain.dao.user.spaces.members.invitation.validity.InvitedPerson;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Replaces an invitation with one to another email address, also in running votes. This can pass a
 * vote to another person, so it is recorded in the space's change log.
 */
@ApplicationScoped
class AddressCorrections {
    // Skips invitations followed by an accepted one, which has taken over their votes.
    private static final String ENDED =
            """
            SELECT i.id FROM invitation i
            WHERE i.mailbox = ? AND i.state IN ('REVOKED', 'DECLINED') AND i.space_id = ?
                AND i.corrected_to IS NULL AND NOT EXISTS (
                    SELECT 1 FROM invitation a
                    WHERE a.mailbox = i.mailbox AND a.state = 'ACCEPTED' AND a.space_id = i.space_id
                        AND a.answered_at > i.created_at)\
            """;

    private final Invitations invitations;
    private final InvitationReview review;
    private final InvitationMails mails;
    private final SpaceLimits limits;
    private final ChangeLog log;
    private final Primary primary;

    AddressCorrections(
            Invitations invitations,
            InvitationReview review,
            InvitationMails mails,
            SpaceLimits limits,
            ChangeLog log,
            Primary primary) {
        this.invitations = invitations;
        this.review = review;
        this.mails = mails;
        this.limits = limits;
        this.log = log;
        this.primary = primary;
    }

    /** Needs the lock of the roster. The caller has checked that the editor may offer the role. */
    InviteOutcome correct(Invitation old, Address to, UUID editorId, Instant now) {
        if (!(old.invitee() instanceof Address from) || from.mailbox().isEmpty()) {
            return new InviteOutcome.NoAddress();
        }
        if (review.endInvalidAndKeepValid(old.spaceId(), List.of(old)).isEmpty()) {
            return new InviteOutcome.Closed();
        }
        if (from.equals(to)) {
            return new InviteOutcome.AlreadyInvited(invitations.view(old.id()));
        }
        if (!mails.isWithinDailyLimit(old.spaceId(), 1)) {
            return new InviteOutcome.TooManyMails(Duration.ofHours(1));
        }
        return obstacle(old, to, now).orElseGet(() -> replace(old, from, to, editorId, now));
    }

    private Optional<InviteOutcome> obstacle(Invitation old, Address to, Instant now) {
        InvitationAssessment assessment = review.reviewPeople(old.spaceId(), List.of(to));
        MembershipState state = assessment.person(to).state();
        InvitedPerson answerer =
                primary.call(c ->
                                new InvitationValidityQueries(c, old.spaceId())
                                        .lastRespondents(Set.of(to.mailbox())))
                        .get(to.mailbox());
        if (state == MembershipState.ACTIVE
                || (answerer != null && answerer.state() == MembershipState.ACTIVE)) {
            return Optional.of(new InviteOutcome.AlreadyMember());
        }
        if (state == MembershipState.BANNED) {
            return Optional.of(new InviteOutcome.UserBanned());
        }
        return assessment
                .valid(to)
                .filter(other -> other.isPendingAt(now) && !other.id().equals(old.id()))
                .map(_ -> new InviteOutcome.HasOtherInvitation());
    }

    private InviteOutcome replace(
            Invitation old, Address from, Address to, UUID editorId, Instant now) {
        UUID spaceId = old.spaceId();
        Duration validFor =
                invitations.lifetimeCoveringMeetings(
                        spaceId, Duration.between(old.sentAt(), old.expiresAt()));
        Invitation replacement =
                invitations.replace(old, spaceId, to, old.offer(), validFor, editorId);
        limits.requireWithinInvitationLimit(spaceId);
        primary.call(c -> redirectEndedInvitations(c, from, replacement));
        log.add(
                spaceId,
                ChangeLog.Author.person(editorId, now),
                List.of(new LoggedChange(ChangeKind.INVITATION, null, old.id(), replacement.id())));
        return new InviteOutcome.Invited(invitations.view(replacement.id()));
    }

    /** Points an email's ended invitations, and their earlier corrections, at the new one. */
    private static int redirectEndedInvitations(
            Connection connection, Address from, Invitation replacement) throws SQLException {
        List<UUID> ended = Sql.of(ENDED, from.mailbox(), replacement.spaceId()).ids(connection);
        if (ended.isEmpty()) {
            return 0;
        }
        int updated = 0;
        for (String column : List.of("corrected_to", "id")) {
            updated +=
                    Sql.of("UPDATE invitation SET corrected_to = ? WHERE " + column + " IN ")
                            .with(replacement.id())
                            .inList(ended)
                            .update(connection);
        }
        return updated;
    }
}
