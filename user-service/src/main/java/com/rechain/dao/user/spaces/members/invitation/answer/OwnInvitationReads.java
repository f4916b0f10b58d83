package com.rechain.dao.user.spaces.members.invitation.answer;

import com.rechain.dao.platform.http.paging.Cursor;
import com.rechain.dao.platform.http.paging.Page;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.identity.account.lookup.AccountReads;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.account.lookup.WalletView;
import com.rechain.dao.user.spaces.core.register.ReservedMemberships;
import com.rechain.dao.user.spaces.members.invitation.Invitation;
import com.rechain.dao.user.spaces.members.invitation.InvitationRows;
import com.rechain.dao.user.spaces.members.invitation.OpenInvitationTokens;
import com.rechain.dao.user.spaces.members.invitation.answer.OwnInvitationView.SpaceOffer;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Reads a person's open invitations, including reserved memberships, from the replica. */
@ApplicationScoped
public class OwnInvitationReads {

    private static final String WAITING =
            """
            SELECT i.*, s.slug, s.name, s.about, s.logo, a.display_name AS inviter, a.wallet_address
            FROM invitation i JOIN space s ON s.id = i.space_id
            LEFT JOIN account a ON a.id = i.invited_by
            WHERE ((i.state = 'PENDING' AND i.expires_at > ?) OR %s) AND \
            """
                    .formatted(ReservedMemberships.RESERVES_MEMBERSHIP);
    private static final String OWN =
            """
            (i.account_id = ? OR i.mailbox = ?) AND i.id < ? AND NOT EXISTS (
                SELECT 1 FROM membership m
                WHERE m.space_id = i.space_id AND m.account_id = ? AND m.state = 'ACTIVE')
            ORDER BY i.id DESC LIMIT ?\
            """;

    private final ReplicaReads reads;
    private final AccountReads accounts;
    private final OpenInvitationTokens links;
    private final Clock clock;

    OwnInvitationReads(
            ReplicaReads reads, AccountReads accounts, OpenInvitationTokens links, Clock clock) {
        this.reads = reads;
        this.accounts = accounts;
        this.links = links;
        this.clock = clock;
    }

    /**
     * A page of the invitations to an account or its confirmed email address, newest first. Leaves
     * out spaces in which it is already a member.
     */
    Page<OwnInvitationView> list(UUID accountId, int limit, @Nullable String cursor) {
        UUID before = Cursor.before(cursor);
        String mailbox =
                accounts.findOwn(accountId).flatMap(AccountView::confirmedMailbox).orElse(null);
        List<OwnInvitationView> rows =
                reads.read(c ->
                        Sql.of(WAITING, clock.instant())
                                .add(OWN, accountId, mailbox, before, accountId, limit + 1)
                                .list(c, OwnInvitationReads::view));
        return Page.of(rows, limit, row -> Cursor.encode(row.id()));
    }

    /** What an open link offers, if it can still be used. */
    public Optional<OwnInvitationView> byLink(String token) {
        return links.read(token)
                .flatMap(id ->
                        reads.read(c ->
                                Sql.of(WAITING, clock.instant())
                                        .add("i.kind = 'LINK' AND i.id = ?", id)
                                        .first(c, OwnInvitationReads::view)));
    }

    private static OwnInvitationView view(ResultSet row) throws SQLException {
        Invitation invitation = InvitationRows.invitation(row);
        return new OwnInvitationView(
                invitation.id(),
                new SpaceOffer(
                        Columns.id(row, "space_id"),
                        row.getString("slug"),
                        row.getString("name"),
                        row.getString("about"),
                        row.getString("logo")),
                invitation.offer().role(),
                invitation.offer().weight(),
                invitation.offer().message(),
                WalletView.label(row, "inviter"),
                invitation.sentAt(),
                invitation.expiresAt());
    }
}
