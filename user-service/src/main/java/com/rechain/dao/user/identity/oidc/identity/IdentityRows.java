package com.rechain.dao.user.identity.oidc.identity;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.identity.oidc.provider.ProviderClaims;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** The SQL of {@code linked_identity}: accounts' OpenID Connect identities, on the primary. */
@ApplicationScoped
class IdentityRows {
    // Ignores duplicates, because another request may add the same identity concurrently.
    private static final String INSERT =
            "INSERT IGNORE INTO linked_identity (id, account_id, issuer, subject, label, original, created_at,"
                    + " last_used_at) VALUES (?, ?, ?, ?, ?, ?, ?, ?)";

    private final Primary primary;

    IdentityRows(Primary primary) {
        this.primary = primary;
    }

    record OwnedIdentity(UUID accountId, IdentityView identity) {}

    /**
     * Stores an identity; returns false if it belongs to an account already.
     *
     * @param original whether the account is created with it
     */
    boolean insert(UUID accountId, IdentityView identity, String subject, boolean original) {
        return primary.call(c ->
                Sql.of(INSERT)
                        .with(identity.id(), accountId, identity.issuer(), subject)
                        .with(identity.label(), original)
                        .with(identity.createdAt(), identity.lastUsedAt())
                        .update(c))
                == 1;
    }

    Optional<OwnedIdentity> find(ProviderClaims claims) {
        return primary.call(c ->
                Sql.of("SELECT * FROM linked_identity WHERE issuer = ? AND subject = ?")
                        .with(claims.issuer(), claims.subject())
                        .first(
                                c,
                                row ->
                                        new OwnedIdentity(
                                                Columns.id(row, "account_id"), view(row))));
    }

    List<IdentityView> list(UUID accountId) {
        return primary.call(c ->
                Sql.of("SELECT * FROM linked_identity WHERE account_id = ? ORDER BY id DESC")
                        .with(accountId)
                        .list(c, IdentityRows::view));
    }

    void markUsed(UUID id, Instant now) {
        primary.call(c ->
                Sql.of("UPDATE linked_identity SET last_used_at = ? WHERE id = ?")
                        .with(now, id)
                        .update(c));
    }

    void delete(UUID id) {
        primary.call(c -> Sql.of("DELETE FROM linked_identity WHERE id = ?").with(id).update(c));
    }

    void transfer(UUID from, UUID to) {
        primary.call(
                Sql.of("UPDATE linked_identity SET account_id = ? WHERE account_id = ?")
                                .with(to, from)
                        ::update);
    }

    void deleteAll(UUID accountId) {
        primary.call(c ->
                Sql.of("DELETE FROM linked_identity WHERE account_id = ?")
                        .with(accountId)
                        .update(c));
    }

    /** Deletes the account's identities, except the one it was created with. */
    void deleteAdded(UUID accountId) {
        primary.call(c ->
                Sql.of("DELETE FROM linked_identity WHERE account_id = ? AND original = FALSE")
                        .with(accountId)
                        .update(c));
    }

    private static IdentityView view(ResultSet row) throws SQLException {
        return new IdentityView(
                Columns.id(row, "id"),
                row.getString("issuer"),
                row.getString("label"),
                Columns.instant(row, "created_at"),
                Columns.instantOrNull(row, "last_used_at"));
    }
}
