package com.rechain.dao.user.identity.personaldata;

import com.rechain.dao.platform.domain.personaldata.PageQuery;
import com.rechain.dao.platform.domain.personaldata.PersonalData;
import com.rechain.dao.platform.domain.personaldata.PersonalDataDocument;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Exports a user's sign-in methods, without passwords, keys and codes. */
@ApplicationScoped
class SignInData implements PersonalData {
    private static final String IDENTITIES =
            """
            SELECT id, issuer, subject, label, created_at, last_used_at FROM linked_identity
            WHERE account_id = ? AND id > ? ORDER BY id LIMIT 500\
            """;
    private static final String PASSKEYS =
            """
            SELECT id, name, backed_up, created_at, last_used_at FROM passkey
            WHERE account_id = ? AND id > ? ORDER BY id LIMIT 500\
            """;
    private static final String APP =
            "SELECT created_at FROM totp WHERE account_id = ? AND confirmed = TRUE";
    private static final String CODES =
            "SELECT number, created_at, used_at FROM recovery_code WHERE account_id = ? ORDER BY number";

    /** An identity at a sign-in provider. */
    record Identity(
            UUID id,
            String issuer,
            String subject,
            @Nullable String label,
            Instant createdAt,
            @Nullable Instant lastUsedAt) {}

    /** A passkey without its key. */
    record OwnPasskey(
            UUID id,
            String name,
            boolean backedUp,
            Instant createdAt,
            @Nullable Instant lastUsedAt) {}

    /** When a recovery code was made and used. */
    record OwnRecoveryCode(int number, Instant createdAt, @Nullable Instant usedAt) {}

    @Override
    public void write(UUID personId, PersonalDataDocument document) throws IOException {
        document.list(
                "identities",
                PageQuery.byId(IDENTITIES, personId, Identity::id, SignInData::identity));
        document.list(
                "passkeys",
                PageQuery.byId(PASSKEYS, personId, OwnPasskey::id, SignInData::passkey));
        document.value(
                "authenticatorAppSince",
                document.read(connection ->
                                Sql.of(APP, personId)
                                        .first(
                                                connection,
                                                row -> Columns.instant(row, "created_at")))
                        .orElse(null));
        document.value(
                "recoveryCodes",
                document.read(
                        connection -> Sql.of(CODES, personId).list(connection, SignInData::code)));
    }

    private static Identity identity(ResultSet row) throws SQLException {
        return new Identity(
                Columns.id(row, "id"),
                row.getString("issuer"),
                row.getString("subject"),
                row.getString("label"),
                Columns.instant(row, "created_at"),
                Columns.instantOrNull(row, "last_used_at"));
    }

    private static OwnPasskey passkey(ResultSet row) throws SQLException {
        return new OwnPasskey(
                Columns.id(row, "id"),
                row.getString("name"),
                row.getBoolean("backed_up"),
                Columns.instant(row, "created_at"),
                Columns.instantOrNull(row, "last_used_at"));
    }

    private static OwnRecoveryCode code(ResultSet row) throws SQLException {
        return new OwnRecoveryCode(
                row.getInt("number"),
                Columns.instant(row, "created_at"),
                Columns.instantOrNull(row, "used_at"));
    }
}
