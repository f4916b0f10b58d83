package com.rechain.dao.user.spaces.members.ballotlink;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Stores and checks the {@code mail_link} rows from which personal voting links are derived. */
@ApplicationScoped
public class BallotLinkRows {
    // Ignores links older than the membership or for another email, even if they were not revoked.
    private static final String MEMBERS =
            """
            SELECT a.id, COALESCE(a.shared_address, a.email) AS email, l.id AS link_id FROM account a
            JOIN membership m ON m.space_id = ? AND m.account_id = a.id AND m.state = 'ACTIVE'
            LEFT JOIN mail_link l ON l.account_id = a.id AND l.kind = 'BALLOT' AND l.subject_id = m.space_id
                AND l.revoked_at IS NULL AND l.address = COALESCE(a.shared_address, a.email)
                AND l.created_at >= m.joined_at AND l.expires_at > ?
            WHERE a.status = 'ACTIVE' AND ((? AND a.email_verified_at IS NOT NULL) OR a.shared_address IS NOT NULL)
                AND NOT EXISTS (SELECT 1 FROM passkey p WHERE p.account_id = a.id)
                AND NOT EXISTS (SELECT 1 FROM totp t WHERE t.account_id = a.id AND t.confirmed = TRUE)
                AND a.id IN \
            """;

    private static final String HOLDER =
            """
            SELECT a.id, a.handle, a.display_name, a.locale, a.home_space_id, l.subject_id, l.address FROM mail_link l
            JOIN account a ON a.id = l.account_id AND a.status = 'ACTIVE' AND (
                l.address = COALESCE(a.shared_address, a.email) OR (l.address = '' AND a.home_space_id IS NOT NULL))
            JOIN membership m ON m.space_id = l.subject_id AND m.account_id = a.id AND m.state = 'ACTIVE'
            WHERE l.id = ? AND l.kind = 'BALLOT' AND l.revoked_at IS NULL AND l.expires_at > ?
                AND l.created_at >= m.joined_at\
            """;

    private static final String INSERT =
            "INSERT INTO mail_link (id, kind, account_id, address, subject_id, created_at, expires_at) VALUES ";

    private final Primary primary;

    BallotLinkRows(Primary primary) {
        this.primary = primary;
    }

    /** A member who may get links. {@code linkId} is null if they have no link row yet. */
    public record Recipient(UUID accountId, String address, @Nullable UUID linkId) {}

    /** The member to whom a link was sent, by mail or in a letter. */
    public record LinkOwner(
            UUID id,
            String handle,
            String displayName,
            @Nullable String locale,
            UUID spaceId,
            boolean isAddressless,
            boolean byLetter) {}

    /**
     * Finds the members among these accounts who get links: those with a shared email address and,
     * if the space allows links, those with a confirmed one and no second factor.
     */
    List<Recipient> recipients(
            UUID spaceId, List<UUID> accountIds, Instant validUntil, boolean allowsLinks) {
        Sql select =
                Sql.of(MEMBERS + Sql.marks(accountIds.size()), spaceId, validUntil, allowsLinks);
        accountIds.forEach(select::with);
        return select.list(
                primary,
                row ->
                        new Recipient(
                                Columns.id(row, "id"),
                                row.getString("email"),
                                Columns.idOrNull(row, "link_id")));
    }

    public void insert(UUID spaceId, List<Recipient> recipients, Instant now, Instant expiresAt) {
        Sql insert = Sql.of(INSERT);
        String comma = "";
        for (Recipient one : recipients) {
            insert.add(
                    comma + "(?, 'BALLOT', ?, ?, ?, ?, ?)",
                    one.linkId(),
                    one.accountId(),
                    one.address(),
                    spaceId,
                    now,
                    expiresAt);
            comma = ", ";
        }
        insert.update(primary);
    }

    /** The member that a link belongs to; empty if the link is no longer valid. */
    public Optional<LinkOwner> holder(UUID linkId, Instant now) {
        return Sql.of(HOLDER, linkId, now).first(primary, BallotLinkRows::holder);
    }

    private static LinkOwner holder(ResultSet row) throws SQLException {
        return new LinkOwner(
                Columns.id(row, "id"),
                row.getString("handle"),
                row.getString("display_name"),
                row.getString("locale"),
                Columns.id(row, "subject_id"),
                row.getBytes("home_space_id") != null,
                row.getString("address").isEmpty());
    }
}
