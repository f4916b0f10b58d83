package com.rechain.dao.user.spaces.members.invitation.admin;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.spaces.core.roster.MembershipState;
import com.rechain.dao.user.spaces.imports.list.cell.PersonReference;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Finds the accounts of people to invite, in batches of 1,000. An email address matches only an
 * account that has confirmed it.
 */
public final class InviteeLookup {
    private static final int BATCH = 1_000;
    private static final String FIND =
            """
            SELECT a.id, a.display_name, a.%1$s AS value, m.state, m.exclusion
            FROM account a LEFT JOIN membership m ON m.account_id = a.id AND m.space_id = ?
            WHERE a.status = 'ACTIVE' AND (a.home_space_id IS NULL OR m.state = 'ACTIVE') AND a.%1$s IN %2$s\
            """;

    private InviteeLookup() {}

    /**
     * An account to invite.
     *
     * @param state its membership state in the space; null if it never was a member
     */
    public record InviteeAccount(UUID accountId, String name, @Nullable MembershipState state) {
        public boolean isMember() {
            return state == MembershipState.ACTIVE;
        }

        public boolean isBanned() {
            return state == MembershipState.BANNED;
        }
    }

    /** The active accounts that {@code people} name. */
    public static Map<PersonReference, InviteeAccount> find(
            Connection connection, UUID spaceId, Collection<PersonReference> people)
            throws SQLException {
        Map<PersonReference, InviteeAccount> found = new HashMap<>();
        for (PersonReference.Kind kind : PersonReference.Kind.values()) {
            Map<String, PersonReference> byValue = new HashMap<>();
            people.stream()
                    .filter(person -> person.kind() == kind)
                    .forEach(person -> {
                        person.otherValues().forEach(other -> byValue.putIfAbsent(other, person));
                        byValue.put(person.value(), person);
                    });
            List<String> values = List.copyOf(byValue.keySet());
            for (int from = 0; from < values.size(); from += BATCH) {
                List<String> batch = values.subList(from, Math.min(values.size(), from + BATCH));
                select(spaceId, kind, batch)
                        .forEach(
                                connection,
                                row -> {
                                    PersonReference person = byValue.get(value(kind, row));
                                    if (person != null) {
                                        found.put(person, account(row));
                                    }
                                });
            }
        }
        return found;
    }

    private static Sql select(UUID spaceId, PersonReference.Kind kind, List<String> values) {
        Sql select = Sql.of(FIND.formatted(kind.column(), Sql.marks(values.size())), spaceId);
        values.forEach(value -> select.with(kind.toParameter(value)));
        return kind == PersonReference.Kind.EMAIL
                ? select.add(" AND a.email_verified_at IS NOT NULL")
                : select;
    }

    private static String value(PersonReference.Kind kind, ResultSet row) throws SQLException {
        return kind == PersonReference.Kind.USER_ID
                ? Columns.id(row, "value").toString()
                : row.getString("value");
    }

    private static InviteeAccount account(ResultSet row) throws SQLException {
        String state = row.getString("state");
        return new InviteeAccount(
                Columns.id(row, "id"),
                row.getString("display_name"),
                state == null ? null : MembershipState.of(state, row.getString("exclusion")));
    }
}
