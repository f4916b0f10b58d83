package com.rechain.dao.user.spaces.members.membership.removal;

import com.rechain.dao.platform.background.event.outbox.Outbox;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.user.identity.account.AccountService;
import com.rechain.dao.user.spaces.core.roster.Membership;
import com.rechain.dao.user.spaces.core.roster.MembershipRepository;
import com.rechain.dao.user.spaces.core.roster.MembershipState;
import com.rechain.dao.user.spaces.core.roster.Roster;
import com.rechain.dao.user.spaces.core.roster.RosterChanges.Reason;
import com.rechain.dao.user.spaces.core.space.SpaceService;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceKey;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceView;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import com.rechain.dao.user.spaces.core.weight.WeightSource;
import com.rechain.dao.user.spaces.members.membership.removal.RemovalOutcome.AlreadyBanned;
import com.rechain.dao.user.spaces.members.membership.removal.RemovalOutcome.Banned;
import com.rechain.dao.user.spaces.members.membership.removal.RemovalOutcome.LastOwner;
import com.rechain.dao.user.spaces.members.membership.removal.RemovalOutcome.NotAllowed;
import com.rechain.dao.user.spaces.members.membership.removal.RemovalOutcome.Removed;
import com.rechain.dao.user.spaces.members.membership.removal.RemovalOutcome.UnknownPerson;
import com.rechain.dao.user.spaces.members.membership.removal.RemovalOutcome.UnknownSpace;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Removes and bans people, and lifts bans. Every decision is made under the lock of the space's
 * roster, so that a space never loses its last owner.
 */
@ApplicationScoped
class RemovalService {
    private final SpaceService spaces;
    private final AccountService accounts;
    private final Roster roster;
    private final MembershipRepository memberships;
    private final WeightLedger ledger;
    private final Primary primary;
    private final Outbox outbox;

    RemovalService(
            SpaceService spaces,
            AccountService accounts,
            Roster roster,
            MembershipRepository memberships,
            WeightLedger ledger,
            Primary primary,
            Outbox outbox) {
        this.spaces = spaces;
        this.accounts = accounts;
        this.roster = roster;
        this.memberships = memberships;
        this.ledger = ledger;
        this.primary = primary;
        this.outbox = outbox;
    }

    /** Ends the membership of {@code accountId}. Doing it again changes nothing. */
    @Transactional
    RemovalOutcome remove(SpaceKey key, UUID editorId, UUID accountId, String reason) {
        return decide(
                key,
                editorId,
                accountId,
                (spaceId, person, now) -> {
                    if (person == null || person.state() == MembershipState.LEFT) {
                        return new UnknownPerson();
                    }
                    if (!person.isActive()) {
                        return new Removed();
                    }
                    if (memberships.isLastOwner(person)) {
                        return new LastOwner();
                    }
                    exclude(
                            new MemberRemoved(spaceId, accountId, false, reason, editorId, now),
                            MembershipState.REMOVED);
                    return new Removed();
                });
    }

    /** Keeps a person out of a space, whether or not they are a member now. */
    @Transactional
    RemovalOutcome ban(SpaceKey key, UUID editorId, UUID accountId, String reason) {
        return decide(
                key,
                editorId,
                accountId,
                (spaceId, person, now) -> {
                    if (person != null && person.isBanned()) {
                        return new AlreadyBanned(activeBan(spaceId, accountId));
                    }
                    if (accounts.findActive(accountId).isEmpty()) {
                        return new UnknownPerson();
                    }
                    if (person != null && memberships.isLastOwner(person)) {
                        return new LastOwner();
                    }
                    exclude(
                            new MemberRemoved(spaceId, accountId, true, reason, editorId, now),
                            MembershipState.BANNED);
                    return new Banned(activeBan(spaceId, accountId));
                });
    }

    /**
     * Lifts a ban, idempotently. The person then counts as removed. Returns {@link UnknownPerson}
     * for accounts without a membership row.
     */
    @Transactional
    RemovalOutcome lift(SpaceKey key, UUID editorId, UUID accountId) {
        return decide(
                key,
                editorId,
                accountId,
                (spaceId, person, now) -> {
                    if (person == null) {
                        return new UnknownPerson();
                    }
                    if (person.isBanned()) {
                        Reason reason = new Reason(editorId, now, WeightSource.LEFT);
                        roster.exclude(spaceId, accountId, MembershipState.REMOVED, reason);
                        primary.call(c -> RemovalRows.lift(c, spaceId, accountId, editorId, now));
                    }
                    return new Removed();
                });
    }

    /** An action on a person. {@code person} is null if they have no membership row. */
    private interface Decision {
        RemovalOutcome make(UUID spaceId, @Nullable Membership person, Instant now);
    }

    /** Runs the action under the roster lock, if the editor may exclude the person. */
    private RemovalOutcome decide(SpaceKey key, UUID editorId, UUID accountId, Decision decision) {
        SpaceView space = spaces.findVisible(key, editorId).orElse(null);
        if (space == null) {
            return new UnknownSpace();
        }
        Instant now = ledger.lockExisting(space.id());
        Membership person = roster.find(space.id(), accountId).orElse(null);
        return mayExclude(space.id(), editorId, accountId, person)
                ? decision.make(space.id(), person, now)
                : new NotAllowed();
    }

    /** Owners may exclude anyone else; admins only people whose role they could change. */
    private boolean mayExclude(
            UUID spaceId, UUID editorId, UUID accountId, @Nullable Membership person) {
        SpaceRole present = person != null && person.isActive() ? person.role() : null;
        return !editorId.equals(accountId)
                && roster.role(spaceId, editorId)
                        .filter(editor -> editor.mayChange(present, SpaceRole.MEMBER))
                        .isPresent();
    }

    private void exclude(MemberRemoved removed, MembershipState next) {
        Reason reason = new Reason(removed.removedBy(), removed.removedAt(), WeightSource.LEFT);
        roster.exclude(removed.spaceId(), removed.userId(), next, reason);
        primary.call(c -> RemovalRows.insert(c, Ids.next(), removed));
        outbox.append(MemberRemoved.TYPE, removed.spaceId(), removed);
    }

    private BanView activeBan(UUID spaceId, UUID accountId) {
        return primary.call(c -> RemovalRows.find(c, spaceId, accountId))
                .orElseThrow(() -> new IllegalStateException("a banned person has no ban"));
    }
}
