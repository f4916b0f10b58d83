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
        primary.call(c ->
                Sql.of(INSERT)
                        .with(token.id(), accountId, token.name(), token.scope(), secret.hash())
                        .with(token.createdAt(), token.expiresAt())
                        .update(c));
    }

    int count(UUID accountId, Instant now) {
        return primary.call(c ->
                Sql.of("SELECT COUNT(*) FROM program_token WHERE account_id = ?" + VALID)
                        .with(accountId, now)
                        .first(c, row -> row.getInt(1))
                        .orElseThrow());
    }

    /** Up to {@code limit} valid tokens with ids below {@code before}, newest first. */
    List<ProgramTokenView> list(UUID accountId, Instant now, UUID before, int limit) {
        return primary.call(c ->
                Sql.of("SELECT * FROM program_token WHERE account_id = ?" + VALID)
                        .with(accountId, now)
                        .add(" AND id < ? ORDER BY id DESC LIMIT ?", before, limit)
                        .list(c, ProgramTokenRows::view));
    }

    Optional<OwnedToken> find(ProgramSecret secret, Instant now) {
        return primary.call(c ->
                Sql.of("SELECT * FROM program_token WHERE secret_hash = ?" + VALID)
                        .with(secret.hash(), now)
                        .first(c, row -> new OwnedToken(Columns.id(row, "account_id"), view(row))));
    }

    void markUsed(UUID id, Instant now) {
        primary.call(c ->
                Sql.of("UPDATE program_token SET last_used_at = ? WHERE id = ?")
                        .with(now, id)
                        .update(c));
    }

    /** Revokes one token; returns false if the account has no valid token with this id. */
    boolean revoke(UUID accountId, UUID id, Instant now) {
        return primary.call(c ->
                Sql.of(REVOKE).with(now, accountId, now).add(" AND id = ?", id).update(c))
                == 1;
    }

    void revokeAll(UUID accountId, Instant now) {
        primary.call(c -> Sql.of(REVOKE).with(now, accountId, now).update(c));
    }

    void eraseNames(UUID accountId) {
        primary.call(c ->
                Sql.of("UPDATE program_token SET name = '' WHERE account_id = ?")
                        .with(accountId)
                        .update(c));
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
