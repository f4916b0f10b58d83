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
        return primary.call(c ->
                Sql.of("SELECT reason FROM account_suspension WHERE account_id = ?")
                        .with(accountId)
                        .first(c, row -> row.getString("reason")));
    }

    public void insert(UUID accountId, String reason, @Nullable UUID operatorId, Instant at) {
        primary.call(c -> Sql.of(INSERT).with(accountId, reason, operatorId, at).update(c));
    }

    public void delete(UUID accountId) {
        primary.call(c ->
                Sql.of("DELETE FROM account_suspension WHERE account_id = ?")
                        .with(accountId)
                        .update(c));
    }
}
