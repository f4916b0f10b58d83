package com.rechain.dao.user.spaces.personal.personaldata;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.identity.account.extension.AccountClosingStep;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;

/**
 * Deletes texts by and about the owner of a closed account: messages in invitations, reasons for
 * removals, and the responses stored for idempotency keys.
 */
@ApplicationScoped
class TextErasure implements AccountClosingStep {
    private static final String ERASE_MESSAGES =
            "UPDATE invitation SET message = '' WHERE invited_by = ? AND message <> ''";
    private static final String ERASE_REASONS =
            "UPDATE removal SET reason = '' WHERE account_id = ?";
    private static final String RESPONSES =
            "SELECT scope_id, caller_id, request_key FROM idempotency_key WHERE caller_id = ?";
    // A registration has no caller id, so its response is found by its location.
    private static final String REGISTRATION = " AND location = ?";
    private static final String DELETE_RESPONSE =
            "DELETE FROM idempotency_key WHERE scope_id = ? AND caller_id = ? AND request_key = ?";
    private static final UUID NO_ACCOUNT = new UUID(0, 0);

    private final Primary primary;

    TextErasure(Primary primary) {
        this.primary = primary;
    }

    private record ResponseKey(UUID scopeId, UUID callerId, String requestKey) {}

    @Override
    public void close(UUID accountId) {
        primary.call(connection -> erase(connection, accountId));
    }

    private static int erase(Connection connection, UUID accountId) throws SQLException {
        Sql.of(ERASE_MESSAGES, accountId).update(connection);
        Sql.of(ERASE_REASONS, accountId).update(connection);
        deleteResponses(connection, Sql.of(RESPONSES, accountId));
        return deleteResponses(
                connection,
                Sql.of(RESPONSES, NO_ACCOUNT).add(REGISTRATION, "/api/v1/users/" + accountId));
    }

    /** Selects without locks first, so that it does not wait for requests in progress. */
    private static int deleteResponses(Connection connection, Sql select) throws SQLException {
        List<ResponseKey> keys =
                select.list(
                        connection,
                        row ->
                                new ResponseKey(
                                        Columns.id(row, 1), Columns.id(row, 2), row.getString(3)));
        for (ResponseKey key : keys) {
            Sql.of(DELETE_RESPONSE, key.scopeId(), key.callerId(), key.requestKey())
                    .update(connection);
        }
        return keys.size();
    }
}
