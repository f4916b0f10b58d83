package com.rechain.dao.user.identity.link;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The SQL of {@code mail_link}, the table of links in mails, on the primary. */
@ApplicationScoped
class LinkRows {
    private static final String INSERT =
            "INSERT INTO mail_link (id, kind, account_id, address, subject_id, created_at, expires_at, revoked_at)"
                    + " VALUES (?, ?, ?, ?, ?, ?, ?, ?)";
    private static final String USE =
            "UPDATE mail_link SET used_at = ?"
                    + " WHERE id = ? AND used_at IS NULL AND revoked_at IS NULL AND expires_at > ?";
    private static final String REVOKE =
            "UPDATE mail_link SET revoked_at = ? WHERE used_at IS NULL AND revoked_at IS NULL";

    private final Primary primary;

    LinkRows(Primary primary) {
        this.primary = primary;
    }

    void insert(MailLink link, @Nullable Instant revokedAt) {
        Sql.of(INSERT, link.id(), link.kind(), link.accountId(), link.address())
                .with(link.subjectId(), link.createdAt(), link.expiresAt(), revokedAt)
                .update(primary);
    }

    Optional<StoredLink> find(UUID id) {
        return Sql.of("SELECT * FROM mail_link WHERE id = ?", id).first(primary, LinkRows::read);
    }

    List<StoredLink> find(List<UUID> ids) {
        return Sql.of("SELECT * FROM mail_link WHERE id IN ")
                .inList(ids)
                .list(primary, LinkRows::read);
    }

    Optional<StoredLink> newest(UUID accountId, LinkKind kind) {
        return Sql.of(
                        "SELECT * FROM mail_link WHERE account_id = ? AND kind = ? ORDER BY id DESC LIMIT 1")
                .with(accountId, kind)
                .first(primary, LinkRows::read);
    }

    /** Marks an open link as used; returns false if it is not open any more. */
    boolean markUsed(UUID id, Instant now) {
        return Sql.of(USE, now, id, now).update(primary) == 1;
    }

    void revoke(UUID accountId, Collection<LinkKind> kinds, Instant now) {
        Sql revoke = Sql.of(REVOKE, now).add(" AND account_id = ?", accountId);
        revoke.add(" AND kind IN " + Sql.marks(kinds.size()));
        kinds.forEach(revoke::with);
        revoke.update(primary);
    }

    /** Revokes the account's links of the same kind that are newer than {@code link}. */
    void revokeNewer(UUID accountId, MailLink link, Instant now) {
        Sql revoke =
                Sql.of(REVOKE, now)
                        .add(" AND account_id = ? AND kind = ?", accountId, link.kind())
                        .add(" AND created_at >= ? AND id <> ?", link.createdAt(), link.id());
        revoke.update(primary);
    }

    void revokeBySubject(Collection<UUID> subjectIds, Instant now) {
        Sql revoke = Sql.of(REVOKE, now);
        revoke.add(" AND subject_id IN ").inList(subjectIds);
        revoke.update(primary);
    }

    void revokeBySubject(UUID subjectId, UUID accountId, LinkKind kind, Instant now) {
        Sql.of(REVOKE, now)
                .add(
                        " AND account_id = ? AND kind = ? AND subject_id = ?",
                        accountId,
                        kind,
                        subjectId)
                .update(primary);
    }

    void transfer(UUID from, UUID to) {
        Sql.of("UPDATE mail_link SET account_id = ? WHERE account_id = ?", to, from)
                .update(primary);
    }

    /** Revokes all links of the account and erases their email addresses. */
    void revokeAndEraseAddresses(UUID accountId, Instant now) {
        Sql.of(
                        "UPDATE mail_link SET address = '', revoked_at = COALESCE(revoked_at, ?)"
                                + " WHERE account_id = ?")
                .with(now, accountId)
                .update(primary);
    }

    private static StoredLink read(ResultSet row) throws SQLException {
        MailLink link =
                new MailLink(
                        Columns.id(row, "id"),
                        LinkKind.valueOf(row.getString("kind")),
                        Columns.idOrNull(row, "account_id"),
                        row.getString("address"),
                        Columns.idOrNull(row, "subject_id"),
                        Columns.instant(row, "created_at"),
                        Columns.instant(row, "expires_at"));
        return new StoredLink(
                link,
                Columns.instantOrNull(row, "used_at"),
                Columns.instantOrNull(row, "revoked_at"));
    }
}
