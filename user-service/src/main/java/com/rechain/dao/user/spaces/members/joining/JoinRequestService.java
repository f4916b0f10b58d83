package com.rechain.dao.user.spaces.members.joining;

import com.rechain.dao.platform.background.event.outbox.Outbox;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.user.spaces.core.kind.SpaceKinds;
import com.rechain.dao.user.spaces.core.limit.SpaceLimits;
import com.rechain.dao.user.spaces.core.roster.MemberView;
import com.rechain.dao.user.spaces.core.roster.Membership;
import com.rechain.dao.user.spaces.core.roster.MembershipState;
import com.rechain.dao.user.spaces.core.roster.Roster;
import com.rechain.dao.user.spaces.core.roster.RosterChanges.Reason;
import com.rechain.dao.user.spaces.core.space.SpaceService;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceKey;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceView;
import com.rechain.dao.user.spaces.core.template.Joining;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import com.rechain.dao.user.spaces.core.weight.WeightSource;
import com.rechain.dao.user.spaces.members.joining.JoinRequestOutcome.Admitted;
import com.rechain.dao.user.spaces.members.joining.JoinRequestOutcome.AdmittedBefore;
import com.rechain.dao.user.spaces.members.joining.JoinRequestOutcome.AlreadyAsked;
import com.rechain.dao.user.spaces.members.joining.JoinRequestOutcome.AlreadyMember;
import com.rechain.dao.user.spaces.members.joining.JoinRequestOutcome.Asked;
import com.rechain.dao.user.spaces.members.joining.JoinRequestOutcome.Banned;
import com.rechain.dao.user.spaces.members.joining.JoinRequestOutcome.ByInvitation;
import com.rechain.dao.user.spaces.members.joining.JoinRequestOutcome.Ended;
import com.rechain.dao.user.spaces.members.joining.JoinRequestOutcome.NotAllowed;
import com.rechain.dao.user.spaces.members.joining.JoinRequestOutcome.NotNeeded;
import com.rechain.dao.user.spaces.members.joining.JoinRequestOutcome.UnknownRequest;
import com.rechain.dao.user.spaces.members.joining.JoinRequestOutcome.UnknownSpace;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/**
 * Lets people ask to join a space, and owners and admins admit or refuse them. Every change holds
 * the roster lock, which serializes concurrent decisions about a person.
 */
@ApplicationScoped
class JoinRequestService {
    private final SpaceService spaces;
    private final Roster roster;
    private final WeightLedger ledger;
    private final SpaceLimits limits;
    private final Primary primary;
    private final Outbox outbox;
    private final SpaceKinds kinds;

    JoinRequestService(
            SpaceService spaces,
            Roster roster,
            WeightLedger ledger,
            SpaceLimits limits,
            Primary primary,
            Outbox outbox,
            SpaceKinds kinds) {
        this.spaces = spaces;
        this.roster = roster;
        this.ledger = ledger;
        this.limits = limits;
        this.primary = primary;
        this.outbox = outbox;
        this.kinds = kinds;
    }

    /** Asks to join. People who were removed can ask in open spaces too. */
    @Transactional
    JoinRequestOutcome ask(SpaceKey key, UUID accountId, String message) {
        SpaceView space = spaces.findVisible(key, accountId).orElse(null);
        if (space == null) {
            return new UnknownSpace();
        }
        Instant now = ledger.lockExisting(space.id());
        return obstacle(space, roster.find(space.id(), accountId))
                .orElseGet(() -> ask(space.id(), accountId, message, now));
    }

    private static Optional<JoinRequestOutcome> obstacle(
            SpaceView space, Optional<Membership> person) {
        MembershipState state = person.map(Membership::state).orElse(MembershipState.LEFT);
        return switch (state) {
            case ACTIVE -> Optional.of(new AlreadyMember());
            case BANNED -> Optional.of(new Banned());
            case LEFT, REMOVED -> {
                if (space.joining() == Joining.INVITATION) {
                    yield Optional.of(new ByInvitation());
                }
                yield space.joining() == Joining.OPEN && state == MembershipState.LEFT
                        ? Optional.of(new NotNeeded())
                        : Optional.empty();
            }
        };
    }

    private JoinRequestOutcome ask(UUID spaceId, UUID accountId, String message, Instant now) {
        Optional<JoinRequestView> pending = pending(spaceId, accountId);
        if (pending.isPresent()) {
            return new AlreadyAsked(pending.get());
        }
        limits.requireOpen(spaceId);
        MemberRequested asked = new MemberRequested(spaceId, accountId, message, now);
        primary.call(c -> JoinRequestRows.replace(c, asked));
        outbox.append(MemberRequested.TYPE, spaceId, asked);
        return new Asked(pending(spaceId, accountId).orElseThrow());
    }

    /** Withdraws the person's own request. Doing it again changes nothing. */
    @Transactional
    JoinRequestOutcome withdraw(SpaceKey key, UUID accountId) {
        SpaceView space = spaces.findVisible(key, accountId).orElse(null);
        if (space == null) {
            return new UnknownSpace();
        }
        Instant now = ledger.lockExisting(space.id());
        end(space.id(), accountId, JoinRequestState.WITHDRAWN, accountId, now);
        return new Ended();
    }

    /** Admits a person who has asked to join. Idempotent. */
    @Transactional
    JoinRequestOutcome admit(SpaceKey key, UUID editorId, UUID accountId, AdmitRequest request) {
        SpaceView space = spaces.findVisible(key, editorId).orElse(null);
        if (space == null) {
            return new UnknownSpace();
        }
        UUID spaceId = space.id();
        Instant now = ledger.lockExisting(spaceId);
        if (mayNotGive(spaceId, editorId, request.givenRole())) {
            return new NotAllowed();
        }
        kinds.policy(space.kind()).requireAssignable(request.givenWeight());
        // Being banned or a member already ends a request too: there is nothing to decide.
        if (pending(spaceId, accountId).isEmpty()
                || roster.find(spaceId, accountId).filter(Membership::isBanned).isPresent()) {
            return hasEndedAs(spaceId, accountId, JoinRequestState.ADMITTED)
                    ? roster.member(spaceId, accountId)
                            .<JoinRequestOutcome>map(AdmittedBefore::new)
                            .orElseGet(UnknownRequest::new)
                    : new UnknownRequest();
        }
        end(spaceId, accountId, JoinRequestState.ADMITTED, editorId, now);
        WeightSource source =
                request.givenWeight() == null ? WeightSource.JOINED : WeightSource.SET;
        MemberView member =
                roster.admit(
                        spaceId,
                        accountId,
                        request.givenRole(),
                        request.givenWeight(),
                        new Reason(editorId, now, source));
        outbox.append(
                MemberAdmitted.TYPE,
                spaceId,
                new MemberAdmitted(spaceId, accountId, member.role(), editorId, now));
        return new Admitted(member);
    }

    /** Refuses a person who has asked to join. Idempotent. They can ask again. */
    @Transactional
    JoinRequestOutcome refuse(SpaceKey key, UUID editorId, UUID accountId) {
        SpaceView space = spaces.findVisible(key, editorId).orElse(null);
        if (space == null) {
            return new UnknownSpace();
        }
        Instant now = ledger.lockExisting(space.id());
        if (mayNotGive(space.id(), editorId, SpaceRole.MEMBER)) {
            return new NotAllowed();
        }
        if (!end(space.id(), accountId, JoinRequestState.REFUSED, editorId, now)) {
            return hasEndedAs(space.id(), accountId, JoinRequestState.REFUSED)
                    ? new Ended()
                    : new UnknownRequest();
        }
        outbox.append(
                MemberRefused.TYPE,
                space.id(),
                new MemberRefused(space.id(), accountId, editorId, now));
        return new Ended();
    }

    private boolean mayNotGive(UUID spaceId, UUID editorId, SpaceRole role) {
        return roster.role(spaceId, editorId)
                .filter(editor -> editor.mayChange(null, role))
                .isEmpty();
    }

    private Optional<JoinRequestView> pending(UUID spaceId, UUID accountId) {
        return primary.call(c -> JoinRequestRows.find(c, spaceId, accountId));
    }

    private boolean hasEndedAs(UUID spaceId, UUID accountId, JoinRequestState state) {
        return primary.call(c -> JoinRequestRows.state(c, spaceId, accountId))
                .filter(state::equals)
                .isPresent();
    }

    private boolean end(
            UUID spaceId, UUID accountId, JoinRequestState state, UUID by, Instant now) {
        return primary.call(c -> JoinRequestRows.end(c, spaceId, accountId, state, by, now));
    }
}
