package com.rechain.dao.user.spaces.imports.addressless;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/** Reads the names and email addresses of a space's members and invitees. */
final class KnownPeopleRows {

    private static final String ADDRESSLESS =
            """
            SELECT a.id, a.display_name, a.shared_address, m.state = 'ACTIVE' FROM account a
            JOIN membership m ON m.space_id = a.home_space_id AND m.account_id = a.id
            WHERE a.home_space_id = ? AND a.status <> 'DELETED'\
            """;

    private static final String WITH_OWN_EMAIL =
            """
            SELECT a.id, a.display_name, IF(a.email_verified_at IS NULL, NULL, a.email), TRUE
            FROM membership m STRAIGHT_JOIN account a ON a.id = m.account_id
            WHERE m.space_id = ? AND m.state = 'ACTIVE' AND a.home_space_id IS NULL
            UNION ALL SELECT id, invitee_name, address, state = 'PENDING' AND expires_at > ? FROM invitation
            WHERE space_id = ? AND state IN ('PENDING', 'ACCEPTED') AND kind = 'ADDRESS'\
            """;

    private KnownPeopleRows() {}

    /** The current and former members without an email address of their own. */
    static List<KnownPerson> addressless(Connection connection, UUID spaceId) throws SQLException {
        return Sql.of(ADDRESSLESS, spaceId).list(connection, KnownPeopleRows::read);
    }

    static Optional<KnownPerson> addressless(Connection connection, UUID spaceId, UUID accountId)
            throws SQLException {
        return Sql.of(ADDRESSLESS, spaceId)
                .add(" AND a.id = ?", accountId)
                .first(connection, KnownPeopleRows::read);
    }

    /**
     * The members who sign in, and the people who were invited by address. One person can be both.
     */
    static List<KnownPerson> withOwnEmail(Connection connection, UUID spaceId, Instant now)
            throws SQLException {
        return Sql.of(WITH_OWN_EMAIL, spaceId, now, spaceId)
                .list(connection, KnownPeopleRows::read);
    }

    private static KnownPerson read(ResultSet row) throws SQLException {
        return new KnownPerson(
                Columns.id(row, 1),
                Objects.requireNonNullElse(row.getString(2), ""),
                row.getString(3),
                row.getBoolean(4));
    }
}
