package com.rechain.dao.user.spaces.members.joining;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.identity.account.extension.AccountClosingStep;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.UUID;

/** Deletes the join requests of a closed account, including their messages. */
@ApplicationScoped
class JoinRequestErasure implements AccountClosingStep {
    private final Primary primary;

    JoinRequestErasure(Primary primary) {
        this.primary = primary;
    }

    @Override
    public void close(UUID accountId) {
        Sql.of("DELETE FROM join_request WHERE account_id = ?", accountId).update(primary);
    }
}
