package com.rechain.dao.user.spaces.members.invitation.admin;

import com.rechain.dao.platform.http.paging.Cursor;
import com.rechain.dao.platform.http.paging.Page;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.spaces.members.invitation.InvitationState;
import com.rechain.dao.user.spaces.members.invitation.InvitationView;
import com.rechain.dao.user.spaces.members.invitation.InvitationViews;
import com.rechain.dao.user.spaces.members.invitation.MailProblem;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Reads the invitations of a space from the replica. */
@ApplicationScoped
class InvitationReads {

    // Answered from a covering index, without reading rows.
    private static final String COUNT =
            """
            SELECT SUM(state = 'PENDING' AND expires_at > ?) AS pending,
                SUM(state = 'PENDING' AND expires_at <= ?) AS expired,
                SUM(state = 'ACCEPTED') AS accepted,
                SUM(state = 'DECLINED') AS declined,
                SUM(state = 'REVOKED') AS revoked
            FROM invitation WHERE space_id = ?\
            """;

    private static final String UNDELIVERED =
            "SELECT COUNT(*) FROM invitation i WHERE i.space_id = ? AND " + MailProblem.CONDITION;

    private final ReplicaReads reads;
    private final InvitationViews views;
    private final Clock clock;

    InvitationReads(ReplicaReads reads, InvitationViews views, Clock clock) {
        this.reads = reads;
        this.views = views;
        this.clock = clock;
    }

    /**
     * A page of the invitations of a space, newest first.
     *
     * @param state null for all
     * @param undelivered whether to list only those whose mail was not delivered
     */
    InvitationPage list(
            UUID spaceId,
            @Nullable InvitationState state,
            boolean undelivered,
            int limit,
            @Nullable String cursor) {
        UUID before = Cursor.before(cursor);
        return reads.read(c -> {
            Page<InvitationView> page =
                    Page.of(
                            views.list(c, spaceId, state, undelivered, before, limit + 1),
                            limit,
                            row -> Cursor.encode(row.id()));
            return new InvitationPage(page.items(), page.nextCursor(), count(c, spaceId));
        });
    }

    private InvitationCounts count(Connection connection, UUID spaceId) throws SQLException {
        Instant now = clock.instant();
        int undelivered =
                Sql.of(UNDELIVERED, spaceId).first(connection, row -> row.getInt(1)).orElse(0);
        return Sql.of(COUNT, now, now, spaceId)
                .first(connection, row -> counts(row, undelivered))
                .orElseThrow();
    }

    private static InvitationCounts counts(ResultSet row, int undelivered) throws SQLException {
        return new InvitationCounts(
                row.getInt("pending"),
                row.getInt("accepted"),
                row.getInt("declined"),
                row.getInt("expired"),
                row.getInt("revoked"),
                undelivered);
    }
}
