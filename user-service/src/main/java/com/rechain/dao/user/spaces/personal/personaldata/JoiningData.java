package com.rechain.dao.user.spaces.personal.personaldata;

import com.rechain.dao.platform.domain.personaldata.PageQuery;
import com.rechain.dao.platform.domain.personaldata.PersonalData;
import com.rechain.dao.platform.domain.personaldata.PersonalDataDocument;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.identity.account.lookup.AccountReads;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Exports a person's invitations, join requests and removals. Invitations that the person has sent
 * are left out, because they contain other people's email addresses.
 */
@ApplicationScoped
class JoiningData implements PersonalData {
    // Each part of the union uses an index of its own.
    private static final String INVITATIONS =
            """
            SELECT id, space_id, role, weight, message, state, sent_at, expires_at, answered_at, invitee_name,
                invitee_locale
            FROM (
                SELECT id AS own_id FROM invitation WHERE account_id = ?
                UNION SELECT id FROM invitation WHERE answered_by = ? AND kind <> 'LINK'
                UNION SELECT id FROM invitation WHERE mailbox = ?) own
            STRAIGHT_JOIN invitation ON id = own_id
            WHERE id > ? ORDER BY id LIMIT 500\
            """;
    private static final String REQUESTS =
            """
            SELECT id, space_id, message, state, asked_at, decided_at FROM join_request
            WHERE account_id = ? AND id > ? ORDER BY id LIMIT 500\
            """;
    private static final String REMOVALS =
            """
            SELECT id, space_id, banned, reason, removed_at, lifted_at FROM removal
            WHERE account_id = ? AND id > ? ORDER BY id LIMIT 500\
            """;

    private final AccountReads accounts;

    JoiningData(AccountReads accounts) {
        this.accounts = accounts;
    }

    /** An invitation to the person's account or confirmed email address. */
    record OwnInvitation(
            UUID id,
            UUID spaceId,
            String role,
            @Nullable String weight,
            String message,
            String state,
            Instant sentAt,
            Instant expiresAt,
            @Nullable Instant answeredAt,
            @Nullable String name,
            @Nullable String locale) {}

    /** A request to join a space. */
    record OwnRequest(
            UUID id,
            UUID spaceId,
            String message,
            String state,
            Instant askedAt,
            @Nullable Instant decidedAt) {}

    /** A removal or ban from a space. */
    record OwnRemoval(
            UUID id,
            UUID spaceId,
            boolean banned,
            String reason,
            Instant removedAt,
            @Nullable Instant liftedAt) {}

    @Override
    public void write(UUID personId, PersonalDataDocument document) throws IOException {
        String mailbox =
                accounts.findOwn(personId).flatMap(AccountView::confirmedMailbox).orElse(null);
        document.list("invitations", invitations(personId, mailbox));
        document.list("joinRequests", requests(personId));
        document.list("removals", removals(personId));
    }

    private static PageQuery<OwnInvitation> invitations(UUID personId, @Nullable String mailbox) {
        return (connection, last) ->
                Sql.of(INVITATIONS, personId, personId, mailbox)
                        .with(last == null ? Ids.BEFORE_ALL : last.id())
                        .list(connection, JoiningData::invitation);
    }

    private static PageQuery<OwnRequest> requests(UUID personId) {
        return PageQuery.byId(
                REQUESTS,
                personId,
                OwnRequest::id,
                row ->
                        new OwnRequest(
                                Columns.id(row, "id"),
                                Columns.id(row, "space_id"),
                                row.getString("message"),
                                row.getString("state"),
                                Columns.instant(row, "asked_at"),
                                Columns.instantOrNull(row, "decided_at")));
    }

    private static PageQuery<OwnRemoval> removals(UUID personId) {
        return PageQuery.byId(
                REMOVALS,
                personId,
                OwnRemoval::id,
                row ->
                        new OwnRemoval(
                                Columns.id(row, "id"),
                                Columns.id(row, "space_id"),
                                row.getBoolean("banned"),
                                row.getString("reason"),
                                Columns.instant(row, "removed_at"),
                                Columns.instantOrNull(row, "lifted_at")));
    }

    private static OwnInvitation invitation(ResultSet row) throws SQLException {
        BigDecimal weight = row.getBigDecimal("weight");
        return new OwnInvitation(
                Columns.id(row, "id"),
                Columns.id(row, "space_id"),
                row.getString("role"),
                weight == null ? null : weight.toPlainString(),
                row.getString("message"),
                row.getString("state"),
                Columns.instant(row, "sent_at"),
                Columns.instant(row, "expires_at"),
                Columns.instantOrNull(row, "answered_at"),
                row.getString("invitee_name"),
                row.getString("invitee_locale"));
    }
}
