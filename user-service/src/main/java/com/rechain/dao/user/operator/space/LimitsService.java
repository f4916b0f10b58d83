package com.rechain.dao.user.operator.space;

import com.rechain.dao.platform.cache.response.EntityTag;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.operator.space.LimitsOutcome.Stale;
import com.rechain.dao.user.operator.space.LimitsOutcome.UnknownSpace;
import com.rechain.dao.user.shared.audit.AuditKind;
import com.rechain.dao.user.shared.audit.AuditLog;
import com.rechain.dao.user.shared.audit.AuditLog.Subject;
import com.rechain.dao.user.spaces.core.limit.SpaceLimits;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Reads and sets a space's limits on members, open proposals and invitations. */
@ApplicationScoped
class LimitsService {
    private static final String FIND =
            """
            SELECT s.id, l.members, l.open_proposals, l.invitations_per_day, l.version
            FROM space s LEFT JOIN space_limits l ON l.space_id = s.id WHERE s.id = ?\
            """;
    private static final String SET =
            """
            REPLACE INTO space_limits (space_id, members, open_proposals, invitations_per_day, version)
            VALUES (?, ?, ?, ?, ?)\
            """;
    private static final String PLATFORM_DEFAULT = "default";

    private final WeightLedger ledger;
    private final SpaceLimits limits;
    private final Primary primary;
    private final AuditLog log;

    LimitsService(WeightLedger ledger, SpaceLimits limits, Primary primary, AuditLog log) {
        this.ledger = ledger;
        this.limits = limits;
        this.primary = primary;
        this.log = log;
    }

    /** The limits of a space; empty if there is no such space. */
    Optional<LimitsView> find(UUID spaceId) {
        return Sql.of(FIND, spaceId).first(primary, this::view);
    }

    /** Sets the limits if {@code ifMatch} names their current version. */
    @Transactional
    LimitsOutcome set(UUID operatorId, UUID spaceId, String ifMatch, LimitsRequest wanted) {
        if (ledger.lock(spaceId).isEmpty()) {
            return new UnknownSpace();
        }
        LimitsView before = find(spaceId).orElseThrow();
        if (!new EntityTag(before.version()).isNamedBy(ifMatch)) {
            return new Stale();
        }
        Map<String, String> changes = changes(before, wanted);
        if (!changes.isEmpty()) {
            Sql.of(SET, spaceId, wanted.members(), wanted.openProposals())
                    .with(wanted.invitationsPerDay(), before.version() + 1)
                    .update(primary);
            log.add(AuditKind.LIMITS_CHANGED, operatorId, Subject.space(spaceId), null, changes);
        }
        return new LimitsOutcome.Set(find(spaceId).orElseThrow());
    }

    /** Describes each changed limit as "old -> new", for the audit log. */
    private static Map<String, String> changes(LimitsView before, LimitsRequest wanted) {
        Map<String, String> changes = new TreeMap<>();
        add(changes, "members", before.members(), wanted.members());
        add(changes, "openProposals", before.openProposals(), wanted.openProposals());
        add(changes, "invitationsPerDay", before.invitationsPerDay(), wanted.invitationsPerDay());
        return changes;
    }

    private static void add(
            Map<String, String> changes,
            String name,
            @Nullable Integer before,
            @Nullable Integer after) {
        String old = before == null ? PLATFORM_DEFAULT : before.toString();
        String next = after == null ? PLATFORM_DEFAULT : after.toString();
        if (!old.equals(next)) {
            changes.put(name, old + " -> " + next);
        }
    }

    private LimitsView view(ResultSet row) throws SQLException {
        return new LimitsView(
                Columns.id(row, "id"),
                Columns.integerOrNull(row, "members"),
                Columns.integerOrNull(row, "open_proposals"),
                Columns.integerOrNull(row, "invitations_per_day"),
                limits.defaults(),
                row.getLong("version"));
    }
}
