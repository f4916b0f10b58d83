package com.rechain.dao.user.spaces.personal.personaldata;

import com.rechain.dao.platform.domain.personaldata.PageQuery;
import com.rechain.dao.platform.domain.personaldata.PersonalData;
import com.rechain.dao.platform.domain.personaldata.PersonalDataDocument;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.power.Scope;
import com.rechain.dao.user.spaces.voting.delegation.ScopeView;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Exports all current and past delegations that a person has given. */
@ApplicationScoped
class DelegationData implements PersonalData {
    private static final String SETS =
            "SELECT space_id, scope, effective_at, expires_at FROM delegation_set WHERE"
                    + " delegator_id = ?";
    private static final String AFTER = " AND (space_id, scope, effective_at) > (?, ?, ?)";
    private static final String ORDER = " ORDER BY space_id, scope, effective_at LIMIT 500";
    private static final String PARTS =
            """
            SELECT delegate_id, basis_points FROM delegation_part
            WHERE space_id = ? AND delegator_id = ? AND scope = ? AND effective_at = ?\
            """;

    /** A person's delegation for a scope from an instant on. No delegates means it ended. */
    record OwnDelegation(UUID spaceId, String scope, Instant since, @Nullable Instant expiresAt) {}

    /** A delegate and their share. */
    record Delegate(UUID delegateId, int basisPoints) {}

    @Override
    public void write(UUID personId, PersonalDataDocument document) throws IOException {
        document.list(
                "delegations",
                sets(personId),
                (set, entry) -> {
                    entry.value("spaceId", set.spaceId());
                    entry.value("scope", Scope.parse(set.scope()).map(ScopeView::of).orElse(null));
                    entry.value("since", set.since());
                    entry.value("expiresAt", set.expiresAt());
                    entry.value(
                            "delegates",
                            entry.read(connection -> parts(connection, personId, set)));
                });
    }

    private static PageQuery<OwnDelegation> sets(UUID personId) {
        return (connection, last) -> {
            Sql sets = Sql.of(SETS, personId);
            if (last != null) {
                sets.add(AFTER, last.spaceId(), last.scope(), last.since());
            }
            return sets.add(ORDER).list(connection, DelegationData::set);
        };
    }

    private static List<Delegate> parts(Connection connection, UUID personId, OwnDelegation set)
            throws SQLException {
        return Sql.of(PARTS, set.spaceId(), personId, set.scope(), set.since())
                .list(
                        connection,
                        row ->
                                new Delegate(
                                        Columns.id(row, "delegate_id"),
                                        row.getInt("basis_points")));
    }

    private static OwnDelegation set(ResultSet row) throws SQLException {
        return new OwnDelegation(
                Columns.id(row, "space_id"),
                row.getString("scope"),
                Columns.instant(row, "effective_at"),
                Columns.instantOrNull(row, "expires_at"));
    }
}
