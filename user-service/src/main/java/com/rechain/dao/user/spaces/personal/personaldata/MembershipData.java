package com.rechain.dao.user.spaces.personal.personaldata;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.platform.domain.personaldata.PageQuery;
import com.rechain.dao.platform.domain.personaldata.PersonalData;
import com.rechain.dao.platform.domain.personaldata.PersonalDataDocument;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.spaces.core.roster.MembershipState;
import com.rechain.dao.user.spaces.core.weight.Weight;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Exports a person's current and former memberships, with their weight and role history. */
@ApplicationScoped
class MembershipData implements PersonalData {
    // Hides the current name of a private space from former members.
    private static final String MEMBERSHIPS =
            """
            SELECT m.space_id, IF(m.state = 'ACTIVE' OR s.visibility <> 'PRIVATE', s.name, NULL) AS space_name,
                m.role, m.state, m.exclusion, m.joined_at, m.updated_at,
                s.created_by = m.account_id AS founded
            FROM membership m JOIN space s ON s.id = m.space_id
            WHERE m.account_id = ? AND m.space_id > ? ORDER BY m.space_id LIMIT 500\
            """;
    private static final String WEIGHTS =
            """
            SELECT effective_at, weight, source, COALESCE((
                SELECT s.weight_decimals FROM weight_scale s
                WHERE s.space_id = c.space_id AND s.effective_at <= c.effective_at
                ORDER BY s.effective_at DESC LIMIT 1), 0) AS decimals
            FROM weight_checkpoint c
            WHERE space_id = ? AND account_id = ? AND effective_at > ? ORDER BY effective_at LIMIT 500\
            """;
    private static final String ROLES =
            """
            SELECT changed_at, value_after FROM change_entry
            WHERE account_id = ? AND space_id = ? AND kind = 'ROLE' AND changed_at > ? ORDER BY changed_at LIMIT 500\
            """;
    private static final Instant BEGINNING = Instant.parse("2000-01-01T00:00:00Z");

    /**
     * A space that the person belongs to, or has belonged to.
     *
     * @param founded whether the person has founded it
     */
    record OwnMembership(
            UUID spaceId,
            @Nullable String spaceName,
            String role,
            MembershipState state,
            Instant joinedAt,
            Instant changedAt,
            boolean founded) {}

    /** A weight and since when it counted. */
    record OwnWeight(
            Instant since,
            Weight weight,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) int weightDecimals,
            String source) {}

    /** A role that the person was given, and when. */
    record OwnRole(Instant since, String role) {}

    @Override
    public void write(UUID personId, PersonalDataDocument document) throws IOException {
        document.list(
                "memberships",
                memberships(personId),
                (membership, entry) -> {
                    entry.fields(membership);
                    entry.list("weights", weights(membership.spaceId(), personId));
                    entry.list("roles", roles(membership.spaceId(), personId));
                });
    }

    private static PageQuery<OwnMembership> memberships(UUID personId) {
        return PageQuery.byId(
                MEMBERSHIPS, personId, OwnMembership::spaceId, MembershipData::membership);
    }

    private static PageQuery<OwnWeight> weights(UUID spaceId, UUID personId) {
        return (connection, last) ->
                Sql.of(WEIGHTS, spaceId, personId, last == null ? BEGINNING : last.since())
                        .list(
                                connection,
                                row ->
                                        new OwnWeight(
                                                Columns.instant(row, "effective_at"),
                                                WeightLedger.weight(row),
                                                row.getInt("decimals"),
                                                row.getString("source")));
    }

    private static PageQuery<OwnRole> roles(UUID spaceId, UUID personId) {
        return (connection, last) ->
                Sql.of(ROLES, personId, spaceId, last == null ? BEGINNING : last.since())
                        .list(
                                connection,
                                row ->
                                        new OwnRole(
                                                Columns.instant(row, "changed_at"),
                                                row.getString("value_after")));
    }

    private static OwnMembership membership(ResultSet row) throws SQLException {
        return new OwnMembership(
                Columns.id(row, "space_id"),
                row.getString("space_name"),
                row.getString("role"),
                MembershipState.of(row.getString("state"), row.getString("exclusion")),
                Columns.instant(row, "joined_at"),
                Columns.instant(row, "updated_at"),
                row.getBoolean("founded"));
    }
}
