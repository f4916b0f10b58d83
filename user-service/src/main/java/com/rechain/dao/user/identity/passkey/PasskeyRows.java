package com.rechain.dao.user.identity.passkey;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.identity.passkey.verification.Passkey;
import com.rechain.dao.user.identity.passkey.verification.VerifiedPasskey;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/** The SQL of the table {@code passkey}, on the primary. */
@ApplicationScoped
class PasskeyRows {
    private static final String INSERT =
            "INSERT INTO passkey (id, account_id, name, credential_id, credential, transports, sign_count,"
                    + " backup_eligible, backed_up, created_at) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)";
    private static final String USE =
            "UPDATE passkey SET sign_count = ?, backed_up = ?, last_used_at = ?"
                    + " WHERE id = ? AND (sign_count < ? OR (sign_count = 0 AND ? = 0))";
    private static final Pattern COMMA = Pattern.compile(",");

    private final Primary primary;

    PasskeyRows(Primary primary) {
        this.primary = primary;
    }

    /** Stores a passkey. A duplicate credential id violates the unique key. */
    void insert(Passkey passkey) {
        Sql.of(INSERT, passkey.id(), passkey.accountId(), passkey.name())
                .with(passkey.credentialId(), passkey.credential())
                .with(String.join(",", passkey.transports()), passkey.signCount())
                .with(passkey.backupEligible(), passkey.backedUp(), passkey.createdAt())
                .update(primary);
    }

    /** The account's passkeys, the newest first. */
    List<Passkey> list(UUID accountId) {
        return Sql.of("SELECT * FROM passkey WHERE account_id = ? ORDER BY id DESC", accountId)
                .list(primary, PasskeyRows::read);
    }

    Optional<Passkey> find(byte[] credentialId) {
        return Sql.of("SELECT * FROM passkey WHERE credential_id = ?", credentialId)
                .first(primary, PasskeyRows::read);
    }

    Optional<Passkey> find(UUID accountId, UUID id) {
        return Sql.of("SELECT * FROM passkey WHERE account_id = ? AND id = ?", accountId, id)
                .first(primary, PasskeyRows::read);
    }

    void rename(UUID accountId, UUID id, String name) {
        Sql.of("UPDATE passkey SET name = ? WHERE account_id = ? AND id = ?", name, accountId, id)
                .update(primary);
    }

    void delete(UUID accountId, UUID id) {
        Sql.of("DELETE FROM passkey WHERE account_id = ? AND id = ?", accountId, id)
                .update(primary);
    }

    /**
     * Records the use of a passkey; returns false if it was deleted, or used with the same or a
     * later counter meanwhile.
     */
    boolean markUsed(VerifiedPasskey used, Instant now) {
        return Sql.of(USE, used.signCount(), used.backedUp(), now, used.passkeyId())
                        .with(used.signCount(), used.signCount())
                        .update(primary)
                == 1;
    }

    private static Passkey read(ResultSet row) throws SQLException {
        String transports = row.getString("transports");
        return new Passkey(
                Columns.id(row, "id"),
                Columns.id(row, "account_id"),
                row.getString("name"),
                row.getBytes("credential_id"),
                row.getBytes("credential"),
                transports.isEmpty() ? List.of() : COMMA.splitAsStream(transports).toList(),
                row.getLong("sign_count"),
                row.getBoolean("backup_eligible"),
                row.getBoolean("backed_up"),
                Columns.instant(row, "created_at"),
                Columns.instantOrNull(row, "last_used_at"));
    }
}
