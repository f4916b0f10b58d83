package com.rechain.dao.user.spaces.voting.electorate.invitee;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import com.rechain.dao.user.spaces.voting.electorate.invitee.AcceptedInvitation.Claim;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds invitees and their acceptances. It reads the primary, because a person who has just
 * accepted may vote with the next request.
 */
@ApplicationScoped
public class InviteeService {
    private static final String ACCEPTED =
            """
            SELECT i.id, m.space_id, m.account_id, i.mailbox, a.email, i.answered_at FROM invitation i
            JOIN membership m ON m.space_id = i.space_id AND m.account_id = i.answered_by
            LEFT JOIN account a ON a.id = i.answered_by AND a.email_verified_at IS NOT NULL
            WHERE i.space_id = ? AND i.state = 'ACCEPTED' AND i.expires_at > ? AND i.answered_at > ?
                AND m.state = 'ACTIVE'
            ORDER BY i.answered_at\
            """;
    private static final String MEMBERSHIPS =
            """
            SELECT m.space_id, m.joined_at, i.id, m.role, m.account_id, i.mailbox, a.email, i.answered_at
            FROM membership m
            LEFT JOIN invitation i FORCE INDEX (ix_invitation_answered_by)
                ON i.answered_by = m.account_id AND i.space_id = m.space_id AND i.state = 'ACCEPTED'
            LEFT JOIN account a ON a.id = i.answered_by AND a.email_verified_at IS NOT NULL
            WHERE m.account_id = ? AND m.state = 'ACTIVE'\
            """;

    private final WeightLedger ledger;
    private final Primary primary;

    InviteeService(WeightLedger ledger, Primary primary) {
        this.ledger = ledger;
        this.primary = primary;
    }

    /**
     * A personal invitation, and the member who has accepted it or a later one.
     *
     * @param readdressed whether an admin has corrected the invitation's email address
     */
    public record Acceptance(
            UUID invitationId, UUID userId, boolean readdressed, Instant acceptedAt) {}

    /**
     * A space of which an account is a member.
     *
     * @param invitationId a personal invitation that the account has accepted, or an earlier one;
     *     the space is listed once for each
     */
    public record JoinedSpace(
            UUID spaceId,
            Instant joinedAt,
            @Nullable UUID invitationId,
            String role,
            boolean readdressed) {}

    /** The invitees with weight at a past instant. None of them was a member at that instant. */
    @Transactional
    List<EligibleInvitee> invitees(UUID spaceId, Instant at) {
        // The lock keeps the decimals from changing between the queries.
        ledger.lock(spaceId);
        ledger.settle(spaceId, at);
        return primary.call(c -> OpenInvitations.at(c, spaceId, at)).stream()
                .filter(invitee -> !invitee.weight().isZero())
                .toList();
    }

    /** The personal invitations that present members have accepted after {@code since}. */
    List<Acceptance> acceptances(UUID spaceId, Instant since) {
        List<AcceptedInvitation> accepted =
                Sql.of(ACCEPTED, spaceId, since, since).list(primary, AcceptedInvitation::read);
        Function<AcceptedInvitation, Stream<Claim>> claims =
                AcceptedInvitation.loadClaims(primary, accepted);
        return accepted.stream()
                .flatMap(one ->
                        claims.apply(one)
                                .map(claim ->
                                        new Acceptance(
                                                claim.invitationId(),
                                                one.accountId(),
                                                claim.readdressed(),
                                                one.acceptedAt())))
                .toList();
    }

    List<JoinedSpace> memberships(UUID accountId) {
        List<MembershipRow> rows =
                Sql.of(MEMBERSHIPS, accountId).list(primary, MembershipRow::read);
        Function<AcceptedInvitation, Stream<Claim>> claims =
                AcceptedInvitation.loadClaims(
                        primary,
                        rows.stream().flatMap(row -> Stream.ofNullable(row.accepted())).toList());
        return rows.stream().flatMap(row -> row.listed(claims)).distinct().toList();
    }

    private record MembershipRow(
            UUID spaceId, Instant joinedAt, String role, @Nullable AcceptedInvitation accepted) {
        static MembershipRow read(ResultSet row) throws SQLException {
            return new MembershipRow(
                    Columns.id(row, "space_id"),
                    Columns.instant(row, "joined_at"),
                    row.getString("role"),
                    row.getBytes("id") == null ? null : AcceptedInvitation.read(row));
        }

        Stream<JoinedSpace> listed(Function<AcceptedInvitation, Stream<Claim>> claims) {
            return accepted == null
                    ? Stream.of(new JoinedSpace(spaceId, joinedAt, null, role, false))
                    : claims.apply(accepted).map(this::joinedBy);
        }

        private JoinedSpace joinedBy(Claim claim) {
            return new JoinedSpace(
                    spaceId, joinedAt, claim.invitationId(), role, claim.readdressed());
        }
    }
}
