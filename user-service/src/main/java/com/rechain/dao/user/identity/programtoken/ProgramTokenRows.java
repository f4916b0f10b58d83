package com.rechain.dao.user.identity.programtoken;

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

/** The SQL of {@code program_token}, the table of personal API tokens, on the primary. */
@ApplicationScoped
class ProgramTokenRows {
    private static final String INSERT =
            "INSERT INTO program_token (id, account_id, name, scope, secret_hash, created_at,"
                    + " expires_at) VALUES (?, ?, ?, ?, ?, ?, ?)";
    private static final String VALID = " AND revoked_at IS NULL AND expires_at > ?";
    private static final String REVOKE =
            "UPDATE program_token SET revoked_at = ? WHERE account_id = ?" + VALID;

    private final Primary primary;

    ProgramTokenRows(Primary primary) {
        this.primary = primary;
    }

    record OwnedToken(UUID accountId, ProgramTokenView token) {}

    void insert(UUID accountId, ProgramTokenView token, ProgramSecret secret) {
        Sql.of(INSERT, token.id(), accountId, token.name(), token.scope(), secret.hash())
                .with(token.createdAt(), token.expiresAt())
                .update(primary);
    }

    int count(UUID accountId, Instant now) {
        return Sql.of("SELECT COUNT(*) FROM program_token WHERE account_id = ?" + VALID)
                .with(accountId, now)
                .first(primary, row -> row.getInt(1))
                .orElseThrow();
    }

    /** Up to {@code limit} valid tokens with ids below {@code before}, newest first. */
    List<ProgramTokenView> list(UUID accountId, Instant now, UUID before, int limit) {
        return Sql.of("SELECT * FROM program_token WHERE account_id = ?" + VALID, accountId, now)
                .add(" AND id < ? ORDER BY id DESC LIMIT ?", before, limit)
                .list(primary, ProgramTokenRows::view);
    }

    Optional<OwnedToken> find(ProgramSecret secret, Instant now) {
        return Sql.of("SELECT * FROM program_token WHERE secret_hash = ?" + VALID)
                .with(secret.hash(), now)
                .first(primary, row -> new OwnedToken(Columns.id(row, "account_id"), view(row)));
    }

    void markUsed(UUID id, Instant now) {
        Sql.of("UPDATE program_token SET last_used_at = ? WHERE id = ?", now, id).update(primary);
    }

    /** Revokes one token; returns false if the account has no valid token with this id. */
    boolean revoke(UUID accountId, UUID id, Instant now) {
        return Sql.of(REVOKE, now, accountId, now).add(" AND id = ?", id).update(primary) == 1;
    }

    void revokeAll(UUID accountId, Instant now) {
        Sql.of(REVOKE, now, accountId, now).update(primary);
    }

    void eraseNames(UUID accountId) {
        Sql.of("UPDATE program_token SET name = '' WHERE account_id = ?", accountId)
                .update(primary);
    }

    private static ProgramTokenView view(ResultSet row) throws SQLException {
        return new ProgramTokenView(
                Columns.id(row, "id"),
                row.getString("name"),
                TokenScope.valueOf(row.getString("scope")),
                Columns.instant(row, "created_at"),
                Columns.instant(row, "expires_at"),
                Columns.instantOrNull(row, "last_used_at"));
    }
}
