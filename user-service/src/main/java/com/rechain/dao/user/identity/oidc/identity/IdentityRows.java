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
        return Sql.of(INSERT, identity.id(), accountId, identity.issuer(), subject)
                        .with(identity.label(), original)
                        .with(identity.createdAt(), identity.lastUsedAt())
                        .update(primary)
                == 1;
    }

    Optional<OwnedIdentity> find(ProviderClaims claims) {
        return Sql.of("SELECT * FROM linked_identity WHERE issuer = ? AND subject = ?")
                .with(claims.issuer(), claims.subject())
                .first(primary, row -> new OwnedIdentity(Columns.id(row, "account_id"), view(row)));
    }

    List<IdentityView> list(UUID accountId) {
        return Sql.of("SELECT * FROM linked_identity WHERE account_id = ? ORDER BY id DESC")
                .with(accountId)
                .list(primary, IdentityRows::view);
    }

    void markUsed(UUID id, Instant now) {
        Sql.of("UPDATE linked_identity SET last_used_at = ? WHERE id = ?", now, id).update(primary);
    }

    void delete(UUID id) {
        Sql.of("DELETE FROM linked_identity WHERE id = ?", id).update(primary);
    }

    void transfer(UUID from, UUID to) {
        Sql.of("UPDATE linked_identity SET account_id = ? WHERE account_id = ?", to, from)
                .update(primary);
    }

    void deleteAll(UUID accountId) {
        Sql.of("DELETE FROM linked_identity WHERE account_id = ?", accountId).update(primary);
    }

    /** Deletes the account's identities, except the one it was created with. */
    void deleteAdded(UUID accountId) {
        Sql.of("DELETE FROM linked_identity WHERE account_id = ? AND original = FALSE", accountId)
                .update(primary);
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
