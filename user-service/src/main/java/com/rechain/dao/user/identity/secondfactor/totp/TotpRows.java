package com.rechain.dao.user.identity.secondfactor.totp;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/**
 * The SQL of the table {@code totp}. An account can have one active authenticator app, and one that
 * waits for its first code.
 */
@ApplicationScoped
class TotpRows {
    private static final String INSERT =
            "INSERT INTO totp (account_id, confirmed, secret, last_step, failures, created_at)"
                    + " VALUES (?, FALSE, ?, 0, 0, ?)";
    private static final String CONFIRM =
            "UPDATE totp SET confirmed = TRUE, last_step = ?, created_at = ?"
                    + " WHERE account_id = ? AND confirmed = FALSE";
    private static final String COUNT_FAILURE =
            "UPDATE totp SET failures = failures + 1"
                    + " WHERE account_id = ? AND confirmed = TRUE AND failures < ?";
    private static final String USE =
            "UPDATE totp SET last_step = ?"
                    + " WHERE account_id = ? AND confirmed = TRUE AND last_step < ?";

    private final Primary primary;

    TotpRows(Primary primary) {
        this.primary = primary;
    }

    void insertUnconfirmed(UUID accountId, byte[] secret, Instant now) {
        Sql.of(INSERT, accountId, secret, now).update(primary);
    }

    Optional<StoredTotp> find(UUID accountId, boolean confirmed) {
        return Sql.of("SELECT * FROM totp WHERE account_id = ? AND confirmed = ?")
                .with(accountId, confirmed)
                .first(
                        primary,
                        row ->
                                new StoredTotp(
                                        row.getBytes("secret"),
                                        row.getLong("last_step"),
                                        row.getInt("failures"),
                                        Columns.instant(row, "created_at")));
    }

    boolean delete(UUID accountId, boolean confirmed) {
        return Sql.of("DELETE FROM totp WHERE account_id = ? AND confirmed = ?")
                        .with(accountId, confirmed)
                        .update(primary)
                == 1;
    }

    void confirm(UUID accountId, long step, Instant now) {
        Sql.of(CONFIRM, step, now, accountId).update(primary);
    }

    /** Counts a failure; returns false if there is no app or the limit is reached. */
    boolean countFailure(UUID accountId, int maxFailures) {
        return Sql.of(COUNT_FAILURE, accountId, maxFailures).update(primary) == 1;
    }

    void resetFailures(UUID accountId) {
        Sql.of("UPDATE totp SET failures = 0 WHERE account_id = ? AND confirmed = TRUE", accountId)
                .update(primary);
    }

    /** Marks {@code step} as used; returns false if it or a later step already was. */
    boolean use(UUID accountId, long step) {
        return Sql.of(USE, step, accountId, step).update(primary) == 1;
    }
}
