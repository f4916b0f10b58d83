package com.rechain.dao.user.spaces.core.roster;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.user.shared.audit.AuditKind;
import com.rechain.dao.user.shared.audit.AuditLog;
import com.rechain.dao.user.spaces.core.changelog.ChangeKind;
import com.rechain.dao.user.spaces.core.changelog.ChangeLog;
import com.rechain.dao.user.spaces.core.changelog.LoggedChange;
import com.rechain.dao.user.spaces.core.roster.RosterChanges.Reason;
import com.rechain.dao.user.spaces.core.weight.Weight;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import com.rechain.dao.user.spaces.core.weight.WeightSource;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Records who gave a member a role or a weight in the space's change log. Role changes also go to
 * the operators' audit log. Voluntary joins and leaves are not recorded.
 */
@ApplicationScoped
class RosterLog {
    private final ChangeLog changes;
    private final AuditLog audit;
    private final Primary primary;

    RosterLog(ChangeLog changes, AuditLog audit, Primary primary) {
        this.changes = changes;
        this.audit = audit;
        this.primary = primary;
    }

    /** Records a new member's role and weight if they differ from the defaults. */
    void recordAdded(Membership member, Weight weight, Reason reason) {
        if (member.role() != SpaceRole.MEMBER) {
            recordRoleChange(null, member, reason);
        }
        if (reason.source() == WeightSource.SET
                && !weight.equals(
                        primary.call(c -> WeightLedger.defaultWeight(c, member.spaceId())))) {
            add(
                    member,
                    new LoggedChange(ChangeKind.WEIGHT, member.accountId(), null, weight),
                    reason);
        }
    }

    void recordChanged(
            SpaceRole roleBefore,
            Weight weightBefore,
            Membership member,
            Weight weight,
            Reason reason) {
        if (member.isActive() && member.role() != roleBefore) {
            recordRoleChange(roleBefore, member, reason);
        }
        if (member.isActive() || !reason.by().equals(member.accountId())) {
            add(
                    member,
                    new LoggedChange(ChangeKind.WEIGHT, member.accountId(), weightBefore, weight),
                    reason);
        }
    }

    private void recordRoleChange(@Nullable SpaceRole before, Membership member, Reason reason) {
        add(
                member,
                new LoggedChange(ChangeKind.ROLE, member.accountId(), before, member.role()),
                reason);
        audit.add(
                AuditKind.ROLE_CHANGED,
                reason.by(),
                new AuditLog.Subject(member.accountId(), member.spaceId()),
                null,
                Map.of(
                        "before",
                        (before == null ? SpaceRole.MEMBER : before).name(),
                        "after",
                        member.role().name()));
    }

    private void add(Membership member, LoggedChange change, Reason reason) {
        changes.add(member.spaceId(), reason.author(), List.of(change));
    }
}
