package com.rechain.dao.user.spaces.members.invitation;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.spaces.core.weight.Weight;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Reads and writes invitations, over a connection to the primary or the replica. */
public final class InvitationRows {
    private static final String INSERT =
            """
            INSERT INTO invitation (id, space_id, kind, account_id, address, mailbox, role, weight, message,
                state, uses, invited_by, created_at, sent_at, expires_at, invitee_name, invitee_locale)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)\
            """;
    private static final String PENDING_AND_UNEXPIRED =
            "SELECT * FROM invitation WHERE space_id = ? AND state = 'PENDING' AND expires_at > ?";
    // An answer and a revocation may come at the same time: the first one counts.
    private static final String CLOSE =
            """
            UPDATE invitation SET state = ?, answered_by = ?, answered_at = ?
            WHERE id = ? AND state = 'PENDING'\
            """;

    private static final String END =
            """
            UPDATE invitation SET state = ?, end_reason = ?, answered_by = ?, answered_at = ?
            WHERE state = 'PENDING' AND id IN \
            """;

    private InvitationRows() {}

    static int insert(Connection connection, Invitation invitation) throws SQLException {
        Invitee invitee = invitation.invitee();
        Weight weight = invitation.offer().weight();
        return Sql.of(INSERT, invitation.id(), invitation.spaceId(), invitee.kind())
                .with(invitee instanceof Invitee.Account(UUID id) ? id : null)
                .with(invitee instanceof Invitee.Address address ? address.text() : null)
                .with(invitee instanceof Invitee.Address address ? address.mailbox() : null)
                .with(invitation.offer().role())
                .with(weight == null ? null : weight.value())
                .with(invitation.offer().message(), invitation.state(), invitation.uses())
                .with(invitation.invitedBy(), invitation.createdAt(), invitation.sentAt())
                .with(
                        invitation.expiresAt(),
                        invitation.offer().name(),
                        invitation.offer().locale())
                .update(connection);
    }

    public static Optional<Invitation> find(Connection connection, UUID id) throws SQLException {
        return Sql.of("SELECT * FROM invitation WHERE id = ?", id)
                .first(connection, InvitationRows::invitation);
    }

    /**
     * Up to {@code limit} pending invitations for these roles that were sent at {@code sentUntil}
     * or before, with ids above {@code after}, oldest first. Open links are never sent.
     */
    public static List<Invitation> sentUntil(
            Connection connection,
            UUID spaceId,
            Collection<SpaceRole> roles,
            Instant sentUntil,
            Instant now,
            UUID after,
            int limit)
            throws SQLException {
        return Sql.of(PENDING_AND_UNEXPIRED, spaceId, now)
                .add(" AND kind <> 'LINK' AND sent_at <= ?", sentUntil)
                .add(" AND role IN ")
                .inList(roles)
                .add(" AND id > ? ORDER BY id LIMIT ?", after, limit)
                .list(connection, InvitationRows::invitation);
    }

    /** Whether the last invitation that this account has answered was declined. */
    static boolean hasDeclined(Connection connection, UUID spaceId, UUID accountId)
            throws SQLException {
        return Sql.of(
                        """
                        SELECT state FROM invitation
                        WHERE space_id = ? AND answered_by = ? AND state IN ('ACCEPTED', 'DECLINED')
                        ORDER BY answered_at DESC LIMIT 1\
                        """)
                .with(spaceId, accountId)
                .first(connection, row -> row.getString("state"))
                .filter(InvitationState.DECLINED.name()::equals)
                .isPresent();
    }

    /** Closes a pending invitation; returns false if it was closed already. */
    public static boolean close(
            Connection connection, UUID id, InvitationState state, UUID by, Instant now)
            throws SQLException {
        return Sql.of(CLOSE, state, by, now, id).update(connection) == 1;
    }

    /** Closes the pending invitations among {@code ids}. */
    static int end(Connection connection, List<UUID> ids, InvitationEnding ending, Instant now)
            throws SQLException {
        return Sql.of(END, ending.state(), ending.reason(), ending.answeredBy(), now)
                .inList(ids)
                .update(connection);
    }

    /** Gives a pending invitation more time, because it is sent again. */
    public static int renew(Connection connection, UUID id, Instant sentAt, Instant expiresAt)
            throws SQLException {
        return Sql.of("UPDATE invitation SET sent_at = ?, expires_at = ?, mail_state = NULL")
                .with(sentAt, expiresAt)
                .add(" WHERE id = ? AND state = 'PENDING'", id)
                .update(connection);
    }

    public static int incrementUses(Connection connection, UUID id) throws SQLException {
        return Sql.of("UPDATE invitation SET uses = uses + 1 WHERE id = ?", id).update(connection);
    }

    /** Revokes a closed account's pending invitations, and erases its emails and names. */
    static int eraseForClosedAccount(Connection connection, UUID accountId, Instant now)
            throws SQLException {
        int revoked =
                Sql.of(
                                """
                                UPDATE invitation SET state = 'REVOKED', answered_at = ?
                                WHERE account_id = ? AND state = 'PENDING'\
                                """)
                        .with(now, accountId)
                        .update(connection);
        return revoked
                + Sql.of(
                                """
                                UPDATE invitation SET address = '', mailbox = '', invitee_name = NULL
                                WHERE answered_by = ? AND kind = 'ADDRESS'
                                    AND state IN ('ACCEPTED', 'DECLINED')\
                                """)
                        .with(accountId)
                        .update(connection);
    }

    public static Invitation invitation(ResultSet row) throws SQLException {
        return new Invitation(
                Columns.id(row, "id"),
                Columns.id(row, "space_id"),
                invitee(row),
                new InvitationOffer(
                        SpaceRole.valueOf(row.getString("role")),
                        weight(row.getBigDecimal("weight")),
                        row.getString("message"),
                        row.getString("invitee_name"),
                        row.getString("invitee_locale")),
                InvitationState.valueOf(row.getString("state")),
                row.getInt("uses"),
                Columns.id(row, "invited_by"),
                Columns.instant(row, "created_at"),
                Columns.instant(row, "sent_at"),
                Columns.instant(row, "expires_at"),
                Columns.instantOrNull(row, "answered_at"));
    }

    private static Invitee invitee(ResultSet row) throws SQLException {
        return switch (InvitationKind.valueOf(row.getString("kind"))) {
            case ACCOUNT -> new Invitee.Account(Columns.id(row, "account_id"));
            case ADDRESS -> new Invitee.Address(row.getString("address"), row.getString("mailbox"));
            case LINK -> new Invitee.LinkHolder();
        };
    }

    private static @Nullable Weight weight(@Nullable BigDecimal weight) {
        return weight == null ? null : new Weight(weight.toBigIntegerExact());
    }
}
