package com.rechain.dao.user.spaces.meeting.register;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.shared.web.UserProblem;
import com.rechain.dao.user.spaces.core.roster.MemberView;
import com.rechain.dao.user.spaces.core.roster.Roster;
import com.rechain.dao.user.spaces.core.roster.RosterChanges;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import com.rechain.dao.user.spaces.core.weight.WeightSource;
import com.rechain.dao.user.spaces.imports.addressless.AddresslessMembers;
import com.rechain.dao.user.spaces.imports.addressless.NewAddresslessMember;
import com.rechain.dao.user.spaces.members.invitation.Invitation;
import com.rechain.dao.user.spaces.members.invitation.InvitationRows;
import com.rechain.dao.user.spaces.members.invitation.Invitations;
import com.rechain.dao.user.spaces.members.invitation.Invitee;
import com.rechain.dao.user.spaces.members.invitation.validity.InvitationReview;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Makes an invitee a member when they check in at a meeting. The member replaces the invitation in
 * running votes. An invitee with an account joins with that account. Others get a membership
 * without sign-in, which the owner of the invited email address can take over later; mails and the
 * invitation link keep working.
 */
@ApplicationScoped
class DeskAdmissions {

    private static final String ACCEPTED_BY =
            "SELECT answered_by FROM invitation WHERE id = ? AND state = 'ACCEPTED' AND answered_by IS NOT NULL";

    private final AddresslessMembers members;
    private final Invitations invitations;
    private final InvitationReview review;

    private final Roster roster;
    private final WeightLedger ledger;
    private final Primary primary;

    DeskAdmissions(
            AddresslessMembers members,
            Invitations invitations,
            InvitationReview review,
            Roster roster,
            WeightLedger ledger,
            Primary primary) {
        this.members = members;
        this.invitations = invitations;
        this.review = review;

        this.roster = roster;
        this.ledger = ledger;
        this.primary = primary;
    }

    /** Idempotent: if the invitation was already accepted, returns that member. */
    @Transactional
    MemberView admit(UUID spaceId, UUID invitationId, @Nullable String name, UUID by) {
        Instant now = ledger.lockExisting(spaceId);
        Invitation invitation =
                primary.call(c -> InvitationRows.find(c, invitationId))
                        .filter(found -> found.spaceId().equals(spaceId) && !found.isOpenLink())
                        .orElseThrow(() ->
                                PlatformProblem.NOT_FOUND.exception(
                                        "There is no such invitation."));
        if (!invitation.isPendingAt(now)
                || review.endInvalidAndKeepValid(spaceId, List.of(invitation)).isEmpty()) {
            return Sql.of(ACCEPTED_BY, invitationId)
                    .first(primary, row -> Columns.id(row, 1))
                    .flatMap(id -> roster.member(spaceId, id))
                    .orElseThrow(DeskAdmissions::closed);
        }
        // Only for invited accounts: officers must not learn the account behind an email.
        if (invitation.invitee() instanceof Invitee.Account(UUID accountId)) {
            return admitAccount(invitation, accountId, by, now);
        }
        NewAddresslessMember person =
                new NewAddresslessMember(
                        name(invitation, name),
                        invitation.offer().weight(),
                        invitation.invitee() instanceof Invitee.Address to ? to.text() : null,
                        invitation.offer().locale());
        MemberView member =
                members.admit(spaceId, person, AddresslessMembers.Step.FROM_INVITATION, by, now);
        if (!invitations.acceptFor(invitation, member.userId())) {
            throw closed();
        }
        return member;
    }

    /** Admits the account as if it had accepted, and notifies it. It gets no letter code. */
    private MemberView admitAccount(Invitation invitation, UUID accountId, UUID by, Instant now) {
        if (!invitations.acceptFor(invitation, accountId)) {
            throw closed();
        }
        members.logStep(
                invitation.spaceId(), accountId, AddresslessMembers.Step.FROM_INVITATION, by, now);
        SpaceRole role = invitation.offer().role();
        return roster.admit(
                invitation.spaceId(),
                accountId,
                role,
                invitation.offer().weight(),
                new RosterChanges.Reason(
                        role == SpaceRole.MEMBER ? by : invitation.invitedBy(),
                        now,
                        WeightSource.SET));
    }

    /** The invitation's name; the name that the officer typed is only a fallback. */
    private static String name(Invitation invitation, @Nullable String typed) {
        return Optional.ofNullable(invitation.offer().name())
                .or(() -> Optional.ofNullable(typed))
                .orElseThrow(() ->
                        new ProblemException(
                                PlatformProblem.MALFORMED_REQUEST
                                        .with("The invitation has no name. Send one.")
                                        .because(
                                                "name",
                                                "required",
                                                "must be sent for an invitation without a name")));
    }

    private static ProblemException closed() {
        return UserProblem.INVITATION_CLOSED.exception(
                "It has expired, or was declined, replaced or revoked. An admin can add the person.");
    }
}
