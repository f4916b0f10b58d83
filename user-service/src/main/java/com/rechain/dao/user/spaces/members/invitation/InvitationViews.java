package com.rechain.dao.user.spaces.members.invitation;

import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.platform.storage.sql.SqlFunction;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Reads invitations for owners and admins, with the names of invited accounts. */
@ApplicationScoped
public class InvitationViews {
    private static final String SELECT =
            """
            SELECT i.*, a.handle, a.display_name
            FROM invitation i LEFT JOIN account a ON a.id = i.account_id\
            """;

    private final OpenInvitationTokens links;
    private final Clock clock;

    InvitationViews(OpenInvitationTokens links, Clock clock) {
        this.links = links;
        this.clock = clock;
    }

    public Optional<InvitationView> find(Connection connection, UUID id) throws SQLException {
        return Sql.of(SELECT).where("i.id = ?", id).first(connection, rowMapper());
    }

    /**
     * Up to {@code limit} invitations of a space with ids below {@code before}, newest first.
     *
     * @param state null for all
     * @param undelivered whether to list only those that have a {@link MailProblem}
     */
    public List<InvitationView> list(
            Connection connection,
            UUID spaceId,
            @Nullable InvitationState state,
            boolean undelivered,
            UUID before,
            int limit)
            throws SQLException {
        Sql list = Sql.of(SELECT).where("i.space_id = ?", spaceId).where("i.id < ?", before);
        if (state != null) {
            filter(list, state);
        }
        if (undelivered) {
            list.where(MailProblem.CONDITION);
        }
        return list.add(" ORDER BY i.id DESC LIMIT ?", limit).list(connection, rowMapper());
    }

    private void filter(Sql list, InvitationState state) {
        Instant now = clock.instant();
        switch (state) {
            case PENDING -> list.where("i.state = 'PENDING' AND i.expires_at > ?", now);
            case EXPIRED -> list.where("i.state = 'PENDING' AND i.expires_at <= ?", now);
            case ACCEPTED, DECLINED, REVOKED -> list.where("i.state = ?", state);
        }
    }

    private SqlFunction<ResultSet, InvitationView> rowMapper() {
        Instant now = clock.instant();
        return row -> view(row, now);
    }

    private InvitationView view(ResultSet row, Instant now) throws SQLException {
        Invitation invitation = InvitationRows.invitation(row);
        Invitee invitee = invitation.invitee();
        MailProblem mailProblem = MailProblem.of(row.getString("mail_state"));
        String endReason = row.getString("end_reason");
        return new InvitationView(
                invitation.id(),
                invitation.spaceId(),
                invitee.kind(),
                invitee instanceof Invitee.Account(UUID id) ? id : null,
                row.getString("handle"),
                row.getString("display_name"),
                invitee instanceof Invitee.Address address ? address.text() : null,
                invitation.isOpenLink() ? links.token(invitation.id()) : null,
                invitation.offer().role(),
                invitation.offer().weight(),
                invitation.offer().message(),
                invitation.stateAt(now),
                invitation.uses(),
                invitation.invitedBy(),
                invitation.createdAt(),
                invitation.sentAt(),
                invitation.expiresAt(),
                invitation.answeredAt(),
                invitation.offer().name(),
                invitation.offer().locale(),
                invitation.state() == InvitationState.PENDING ? mailProblem : null,
                endReason == null ? null : InvitationEndReason.valueOf(endReason));
    }
}
