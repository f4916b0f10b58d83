package com.rechain.dao.user.identity.personaldata;

import com.rechain.dao.platform.domain.personaldata.PageQuery;
import com.rechain.dao.platform.domain.personaldata.PersonalData;
import com.rechain.dao.platform.domain.personaldata.PersonalDataDocument;
import com.rechain.dao.platform.storage.sql.Columns;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Exports a user's sessions and API tokens, without secrets, for the personal data download. */
@ApplicationScoped
class SessionsAndTokensData implements PersonalData {
    private static final String SESSIONS =
            """
            SELECT id, user_agent, address, created_at, last_used_at, expires_at, revoked_at, revoked_because
            FROM session WHERE account_id = ? AND id > ? ORDER BY id LIMIT 500\
            """;
    private static final String TOKENS =
            """
            SELECT id, name, scope, created_at, expires_at, last_used_at, revoked_at
            FROM program_token WHERE account_id = ? AND id > ? ORDER BY id LIMIT 500\
            """;

    /** A sign-in on one device. */
    record SignIn(
            UUID id,
            String userAgent,
            String networkAddress,
            Instant createdAt,
            Instant lastUsedAt,
            Instant expiresAt,
            @Nullable Instant endedAt,
            @Nullable String endedBecause) {}

    record ProgramToken(
            UUID id,
            String name,
            String scope,
            Instant createdAt,
            Instant expiresAt,
            @Nullable Instant lastUsedAt,
            @Nullable Instant revokedAt) {}

    @Override
    public void write(UUID personId, PersonalDataDocument document) throws IOException {
        document.list(
                "sessions",
                PageQuery.byId(SESSIONS, personId, SignIn::id, SessionsAndTokensData::signIn));
        document.list(
                "programTokens",
                PageQuery.byId(TOKENS, personId, ProgramToken::id, SessionsAndTokensData::token));
    }

    private static SignIn signIn(ResultSet row) throws SQLException {
        return new SignIn(
                Columns.id(row, "id"),
                row.getString("user_agent"),
                row.getString("address"),
                Columns.instant(row, "created_at"),
                Columns.instant(row, "last_used_at"),
                Columns.instant(row, "expires_at"),
                Columns.instantOrNull(row, "revoked_at"),
                row.getString("revoked_because"));
    }

    private static ProgramToken token(ResultSet row) throws SQLException {
        return new ProgramToken(
                Columns.id(row, "id"),
                row.getString("name"),
                row.getString("scope"),
                Columns.instant(row, "created_at"),
                Columns.instant(row, "expires_at"),
                Columns.instantOrNull(row, "last_used_at"),
                Columns.instantOrNull(row, "revoked_at"));
    }
}
