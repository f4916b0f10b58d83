package com.rechain.dao.user.identity.secondfactor;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/** Counts and deletes the second factors of an account, whatever their kind. */
@ApplicationScoped
class FactorRows {
    private static final String COUNT =
            "SELECT (SELECT COUNT(*) FROM passkey WHERE account_id = ?) AS passkeys,"
                    + " (SELECT COUNT(*) FROM totp WHERE account_id = ? AND confirmed) AS apps,"
                    + " (SELECT COUNT(*) FROM recovery_code WHERE account_id = ? AND used_at IS NULL) AS codes";
    private static final List<String> TABLES = List.of("passkey", "totp", "recovery_code");

    private final Primary primary;

    FactorRows(Primary primary) {
        this.primary = primary;
    }

    Factors count(UUID accountId) {
        return Sql.of(COUNT, accountId, accountId, accountId)
                .first(
                        primary,
                        row ->
                                new Factors(
                                        row.getInt("passkeys"),
                                        row.getInt("apps") > 0,
                                        row.getInt("codes")))
                .orElseThrow();
    }

    /** The ids of the passkeys, which are also a way to sign in without a password. */
    List<UUID> passkeys(UUID accountId) {
        return Sql.of("SELECT id FROM passkey WHERE account_id = ?", accountId).ids(primary);
    }

    /** Locks the account's row until the transaction ends; false if it is not active. */
    boolean lock(UUID accountId) {
        return Sql.of("SELECT id FROM account WHERE id = ? AND status = 'ACTIVE' FOR UPDATE")
                .with(accountId)
                .exists(primary);
    }

    void deleteAll(UUID accountId) {
        TABLES.forEach(table ->
                Sql.of("DELETE FROM " + table + " WHERE account_id = ?", accountId)
                        .update(primary));
    }

    void deleteSince(UUID accountId, Instant instant) {
        TABLES.forEach(table ->
                Sql.of("DELETE FROM " + table + " WHERE account_id = ? AND created_at > ?")
                        .with(accountId, instant)
                        .update(primary));
    }
}
