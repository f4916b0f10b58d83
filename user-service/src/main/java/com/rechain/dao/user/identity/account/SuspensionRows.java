package com.rechain.dao.user.identity.account;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Stores why accounts are suspended, in the primary database. */
@ApplicationScoped
public class SuspensionRows {
    private static final String INSERT =
            """
            INSERT INTO account_suspension (account_id, reason, suspended_by, suspended_at)
            VALUES (?, ?, ?, ?)\
            """;

    private final Primary primary;

    SuspensionRows(Primary primary) {
        this.primary = primary;
    }

    /** Why an account is suspended; empty if it is not, or if no reason was stored. */
    public Optional<String> reason(UUID accountId) {
        return Sql.of("SELECT reason FROM account_suspension WHERE account_id = ?", accountId)
                .first(primary, row -> row.getString("reason"));
    }

    public void insert(UUID accountId, String reason, @Nullable UUID operatorId, Instant at) {
        Sql.of(INSERT, accountId, reason, operatorId, at).update(primary);
    }

    public void delete(UUID accountId) {
        Sql.of("DELETE FROM account_suspension WHERE account_id = ?", accountId).update(primary);
    }
}
