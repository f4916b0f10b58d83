package com.rechain.dao.user.spaces.members.membership;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.user.identity.account.AccountService;
import com.rechain.dao.user.spaces.core.kind.SpaceKinds;
import com.rechain.dao.user.spaces.core.roster.MemberView;
import com.rechain.dao.user.spaces.core.roster.Membership;
import com.rechain.dao.user.spaces.core.roster.MembershipRepository;
import com.rechain.dao.user.spaces.core.roster.MembershipState;
import com.rechain.dao.user.spaces.core.roster.Roster;
import com.rechain.dao.user.spaces.core.roster.RosterChanges;
import com.rechain.dao.user.spaces.core.roster.RosterChanges.Reason;
import com.rechain.dao.user.spaces.core.space.SpaceService;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceKey;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceView;
import com.rechain.dao.user.spaces.core.weight.Weight;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import com.rechain.dao.user.spaces.core.weight.WeightSource;
import com.rechain.dao.user.spaces.members.invitation.answer.InvitationAnswers;
import com.rechain.dao.user.spaces.members.membership.JoinOutcome.AlreadyMember;
import com.rechain.dao.user.spaces.members.membership.JoinOutcome.Joined;
import com.rechain.dao.user.spaces.members.membership.LeaveOutcome.Left;
import com.rechain.dao.user.spaces.members.membership.MemberAdditions.Addition;
import com.rechain.dao.user.spaces.members.membership.PutMemberOutcome.Changed;
import com.rechain.dao.user.spaces.members.membership.PutMemberOutcome.NotAllowed;
import com.rechain.dao.user.spaces.members.membership.PutMemberOutcome.UnknownAccount;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Lets people join and leave spaces, and sets the roles and weights of members. Every decision is
 * made on the primary under the lock of the space's roster. So a space never loses its last owner,
 * and no account is a member twice.
 */
@ApplicationScoped
public class MembershipService {
    private final SpaceService spaces;
    private final AccountService accounts;
    private final MembershipRepository memberships;
    private final RosterChanges changes;
    private final Roster roster;
    private final MemberAdditions additions;
    private final InvitationAnswers answers;
    private final WeightLedger ledger;
    private final SpaceKinds kinds;

    MembershipService(
            SpaceService spaces,
            AccountService accounts,
            MembershipRepository memberships,
            RosterChanges changes,
            Roster roster,
            MemberAdditions additions,
            InvitationAnswers answers,
            WeightLedger ledger,
            SpaceKinds kinds) {
        this.spaces = spaces;
        this.accounts = accounts;
        this.memberships = memberships;
        this.changes = changes;
        this.roster = roster;
        this.additions = additions;
        this.answers = answers;
        this.ledger = ledger;
        this.kinds = kinds;
    }

    /**
     * Makes an account a member, if the space lets it join or has invited it. Joining again changes
     * nothing.
     */
    @Transactional
    public JoinOutcome join(SpaceKey key, UUID accountId) {
        SpaceView space = spaces.findVisible(key, accountId).orElse(null);
        if (space == null) {
            return new JoinOutcome.UnknownSpace();
        }
        Instant now = ledger.lockExisting(space.id());
        Membership before = memberships.find(space.id(), accountId).orElse(null);
        if (before != null && before.isActive()) {
            return new AlreadyMember(view(space.id(), accountId));
        }
        if (before != null && before.isBanned()) {
            return new JoinOutcome.Banned();
        }
        return answers.acceptPending(space.id(), accountId, now)
                .<JoinOutcome>map(Joined::new)
                .orElseGet(() -> joinUninvited(space, accountId, before, now));
    }

    private JoinOutcome joinUninvited(
            SpaceView space, UUID accountId, @Nullable Membership before, Instant now) {
        boolean wasRemoved = before != null && before.state() == MembershipState.REMOVED;
        return switch (space.joining()) {
            case INVITATION -> new JoinOutcome.ByInvitation();
            case REQUEST -> new JoinOutcome.ByRequest();
            case OPEN ->
                    wasRemoved
                            ? new JoinOutcome.ByRequest()
                            : new Joined(
                                    roster.admit(
                                            space.id(),
                                            accountId,
                                            SpaceRole.MEMBER,
                                            null,
                                            new Reason(accountId, now, WeightSource.JOINED)));
        };
    }

    /** Ends a membership, which sets the weight to 0. Leaving again changes nothing. */
    @Transactional
    public LeaveOutcome leave(SpaceKey key, UUID accountId) {
        SpaceView space = spaces.findVisible(key, accountId).orElse(null);
        if (space == null) {
            return new LeaveOutcome.UnknownSpace();
        }
        Instant now = ledger.lockExisting(space.id());
        Membership membership =
                memberships.find(space.id(), accountId).filter(Membership::isActive).orElse(null);
        if (membership == null) {
            return new Left();
        }
        if (memberships.isLastOwner(membership)) {
            return new LeaveOutcome.LastOwner();
        }
        changes.change(
                membership.left(), Weight.ZERO, new Reason(accountId, now, WeightSource.LEFT));
        return new Left();
    }

    /**
     * Changes the role or weight of a member. An account that never was a member becomes one. A
     * person who has left, was removed or has declined an invitation is invited instead.
     */
    @Transactional
    public PutMemberOutcome put(SpaceKey key, UUID editorId, UUID accountId, MemberChange change) {
        SpaceView space = spaces.findVisible(key, editorId).orElse(null);
        if (space == null) {
            return new PutMemberOutcome.UnknownSpace();
        }
        Instant now = ledger.lockExisting(space.id());
        Membership before = memberships.find(space.id(), accountId).orElse(null);
        Membership present = before != null && before.isActive() ? before : null;
        SpaceRole newRole = role(change, present);
        if (!mayPut(space, editorId, accountId, present, newRole)) {
            return new NotAllowed();
        }
        kinds.policy(space.kind()).requireAssignable(change.weight());
        if (accounts.findActive(accountId).isEmpty()) {
            return new UnknownAccount();
        }
        if ((present == null || newRole != SpaceRole.MEMBER) && accounts.isAddressless(accountId)) {
            return new PutMemberOutcome.Addressless();
        }
        if (present != null && newRole != SpaceRole.OWNER && memberships.isLastOwner(present)) {
            return new PutMemberOutcome.LastOwner();
        }
        Reason reason = new Reason(editorId, now, WeightSource.SET);
        if (present == null) {
            return switch (additions.add(space.id(), accountId, newRole, change.weight(), reason)) {
                case Addition.Added(MemberView member) -> new PutMemberOutcome.Added(member);
                case Addition.Invited(var invitation) -> new PutMemberOutcome.Invited(invitation);
                case Addition.Banned() -> new PutMemberOutcome.Banned();
            };
        }
        changes.change(present.withRole(newRole), weight(change, present, now), reason);
        return new Changed(view(space.id(), accountId));
    }

    private boolean mayPut(
            SpaceView space,
            UUID editorId,
            UUID accountId,
            @Nullable Membership present,
            SpaceRole newRole) {
        SpaceRole editor = roster.role(space.id(), editorId).orElse(null);
        // Only owners may change themselves. An admin cannot change admins anyway.
        return editor != null
                && editor.mayChange(present == null ? null : present.role(), newRole)
                && (editor == SpaceRole.OWNER || !editorId.equals(accountId));
    }

    private static SpaceRole role(MemberChange change, @Nullable Membership present) {
        SpaceRole unchanged = present == null ? SpaceRole.MEMBER : present.role();
        return change.role() == null ? unchanged : change.role();
    }

    private Weight weight(MemberChange change, Membership present, Instant now) {
        return change.weight() == null
                ? changes.weight(present.spaceId(), present.accountId(), now)
                : change.weight();
    }

    private MemberView view(UUID spaceId, UUID accountId) {
        return roster.member(spaceId, accountId)
                .orElseThrow(() ->
                        new IllegalStateException("the member that was just written is missing"));
    }
}
