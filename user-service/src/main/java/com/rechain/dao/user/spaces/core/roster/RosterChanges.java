package com.rechain.dao.user.spaces.core.roster;

import com.rechain.dao.platform.background.event.outbox.Outbox;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.user.identity.link.MailLinks;
import com.rechain.dao.user.spaces.core.changelog.ChangeLog;
import com.rechain.dao.user.spaces.core.weight.Weight;
import com.rechain.dao.user.spaces.core.weight.WeightCheckpoint;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import com.rechain.dao.user.spaces.core.weight.WeightScaleRows;
import com.rechain.dao.user.spaces.core.weight.WeightSource;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Changes the members of a space: writes the row, the weight and the event of a member together.
 * Callers must hold the lock of the space's roster.
 */
@ApplicationScoped
public class RosterChanges {
    private final MembershipRepository memberships;
    private final WeightLedger ledger;
    private final Primary primary;
    private final Outbox outbox;
    private final MailLinks links;
    private final RosterLog log;
    private final RosterListener listener;
    private final MemberChangeAnnouncer announcer;

    RosterChanges(
            MembershipRepository memberships,
            WeightLedger ledger,
            Primary primary,
            Outbox outbox,
            MailLinks links,
            RosterLog log,
            RosterListener listener,
            MemberChangeAnnouncer announcer) {
        this.announcer = announcer;
        this.memberships = memberships;
        this.ledger = ledger;
        this.primary = primary;
        this.outbox = outbox;
        this.links = links;
        this.log = log;
        this.listener = listener;
    }

    /** The account or proposal that changes a member, when that takes effect, and why. */
    public record Reason(UUID by, Instant effectiveAt, WeightSource source) {
        ChangeLog.Author author() {
            return source == WeightSource.DECIDED
                    ? ChangeLog.Author.proposal(by, effectiveAt)
                    : ChangeLog.Author.person(by, effectiveAt);
        }
    }

    /** The weight of an account at {@code at}. */
    public Weight weight(UUID spaceId, UUID accountId, Instant at) {
        return primary.call(c -> WeightLedger.at(c, spaceId, accountId, at))
                .map(WeightCheckpoint::weight)
                .orElse(Weight.ZERO);
    }

    /**
     * Adds a member.
     *
     * @param former the row of the same account if it was a member before; it is used again
     */
    public void add(@Nullable Membership former, Membership member, Weight weight, Reason reason) {
        store(former, member, reason.effectiveAt());
        if (reason.source() != WeightSource.FOUNDED) {
            log.recordAdded(member, weight, reason);
        }
        // Record a returning member's weight even if 0: the next return depends on it.
        if (former != null || weightDiffers(member, weight, reason)) {
            appendCheckpoint(member, weight, reason);
        }
        publishEvent(member, weight, reason, reason.source() != WeightSource.FOUNDED, null);
    }

    /** Updates a member's row, and the weight if it differs. */
    public void change(Membership membership, Weight weight, Reason reason) {
        Membership before =
                memberships.find(membership.spaceId(), membership.accountId()).orElseThrow();
        Weight weightBefore = weight(before.spaceId(), before.accountId(), reason.effectiveAt());
        log.recordChanged(before.role(), weightBefore, membership, weight, reason);
        if (!membership.isActive()) {
            links.revokeBallotLinks(membership.spaceId(), membership.accountId());
        }
        store(before, membership, reason.effectiveAt());
        // Leaving is recorded even if the weight was 0, because it ends delegations.
        if (reason.source() == WeightSource.LEFT || !weight.equals(weightBefore)) {
            appendCheckpoint(membership, weight, reason);
        }
        publishEvent(
                membership,
                weight,
                reason,
                false,
                membership.isActive() ? before(before, weightBefore, reason) : null);
    }

    private MembershipChanged.Before before(Membership member, Weight weight, Reason reason) {
        int decimals = primary.call(c -> WeightScaleRows.current(c, member.spaceId())).decimals();
        return new MembershipChanged.Before(
                member.role(), weight, decimals, reason.author().userId());
    }

    /** Writes a member's row, and has the listener end what depended on the role or state. */
    void store(@Nullable Membership before, Membership after, Instant now) {
        announcer.announceAfterCommit(before, after);
        if (before == null) {
            memberships.insert(after, now);
        } else if (before.equals(after)) {
            memberships.update(after, now);
            return;
        } else {
            listener.review(before.spaceId(), before.accountId());
            memberships.update(after, now);
        }
        listener.review(after.spaceId(), after.accountId());
    }

    private boolean weightDiffers(Membership member, Weight weight, Reason reason) {
        return !weight.equals(weight(member.spaceId(), member.accountId(), reason.effectiveAt()));
    }

    private void appendCheckpoint(Membership member, Weight weight, Reason reason) {
        WeightCheckpoint checkpoint =
                new WeightCheckpoint(
                        member.accountId(),
                        reason.effectiveAt(),
                        weight,
                        reason.source(),
                        reason.by());
        ledger.append(member.spaceId(), reason.effectiveAt(), List.of(checkpoint));
    }

    private void publishEvent(
            Membership member,
            Weight weight,
            Reason reason,
            boolean joined,
            MembershipChanged.@Nullable Before before) {
        outbox.append(
                MembershipChanged.TYPE,
                member.spaceId(),
                new MembershipChanged(
                        member.spaceId(),
                        member.accountId(),
                        member.role(),
                        member.state().activeOrLeft(),
                        weight,
                        reason.effectiveAt(),
                        joined,
                        before));
    }
}
