package com.rechain.dao.user.spaces.imports.weightimport;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.spaces.core.weight.Weight;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import com.rechain.dao.user.spaces.imports.list.cell.PersonReference;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Gatherers;

/** Finds members of a space by id, handle or email address, in batches of 1,000. */
final class RosterLookup {
    private static final int BATCH = 1_000;
    private static final String FIND =
            """
            SELECT a.id, a.handle, a.display_name, a.email_key, a.email_verified_at, m.role, %s AS weight
            FROM account a JOIN membership m ON m.account_id = a.id
            WHERE m.space_id = ? AND m.state = 'ACTIVE' AND a.%s IN (%s)\
            """;

    private static final String TOTAL =
            "SELECT COUNT(*), COALESCE(SUM(%s), 0) FROM membership m WHERE m.space_id = ? AND m.state = 'ACTIVE'"
                    .formatted(WeightLedger.CURRENT_WEIGHT);

    private RosterLookup() {}

    static HeadcountAndWeight total(Connection connection, UUID spaceId) throws SQLException {
        return Sql.of(TOTAL, spaceId).first(connection, HeadcountAndWeight::read).orElseThrow();
    }

    /**
     * A member that was found, with the current weight.
     *
     * @param confirmed whether the member has verified the account's email address
     */
    record MatchedMember(
            UUID accountId, String name, SpaceRole role, Weight weight, boolean confirmed) {}

    /** The members of a space that {@code lines} name, by their references. */
    static Map<PersonReference, MatchedMember> find(
            Connection connection, UUID spaceId, List<WeightLine> lines) throws SQLException {
        Map<PersonReference, MatchedMember> found = new HashMap<>();
        for (PersonReference.Kind kind : PersonReference.Kind.values()) {
            List<String> names =
                    lines.stream()
                            .map(WeightLine::member)
                            .filter(member -> member.kind() == kind)
                            .map(PersonReference::value)
                            .toList();
            found.putAll(select(connection, spaceId, kind, names));
        }
        // An email address may be stored in another spelling (Unicode or Punycode).
        Map<String, PersonReference> spellings = new HashMap<>();
        lines.stream()
                .map(WeightLine::member)
                .filter(member -> !found.containsKey(member))
                .forEach(member ->
                        member.otherValues().forEach(other -> spellings.put(other, member)));
        select(connection, spaceId, PersonReference.Kind.EMAIL, spellings.keySet())
                .forEach((other, member) -> found.put(spellings.get(other.value()), member));
        return found;
    }

    private static Map<PersonReference, MatchedMember> select(
            Connection connection,
            UUID spaceId,
            PersonReference.Kind kind,
            Collection<String> names)
            throws SQLException {
        Map<PersonReference, MatchedMember> found = new HashMap<>();
        for (List<String> batch : names.stream().gather(Gatherers.windowFixed(BATCH)).toList()) {
            String placeholders = String.join(",", Collections.nCopies(batch.size(), "?"));
            Sql.of(FIND.formatted(WeightLedger.CURRENT_WEIGHT, kind.column(), placeholders))
                    .with(spaceId)
                    .with(batch.stream().map(kind::toParameter).toArray())
                    .forEach(connection, row -> found.put(reference(kind, row), member(row)));
        }
        return found;
    }

    private static PersonReference reference(PersonReference.Kind kind, ResultSet row)
            throws SQLException {
        String value =
                kind == PersonReference.Kind.USER_ID
                        ? Columns.id(row, "id").toString()
                        : row.getString(kind.column());
        return new PersonReference(kind, value);
    }

    private static MatchedMember member(ResultSet row) throws SQLException {
        return new MatchedMember(
                Columns.id(row, "id"),
                row.getString("display_name"),
                SpaceRole.valueOf(row.getString("role")),
                WeightLedger.weight(row),
                Columns.instantOrNull(row, "email_verified_at") != null);
    }
}
