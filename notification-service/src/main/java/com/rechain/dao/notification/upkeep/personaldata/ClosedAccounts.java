package com.rechain.dao.notification.upkeep.personaldata;

import com.rechain.dao.platform.domain.personaldata.PersonalDataRemoval;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;

/**
 * Deletes the notifications, mails and preferences of a closed account, and removes its messages
 * from other people's notifications. Webhooks belong to their spaces, and stay.
 */
@ApplicationScoped
class ClosedAccounts implements PersonalDataRemoval {
    // The deletions run in steps, so that each statement is fast.
    private static final List<String> DELETIONS =
            List.of(
                    "DELETE FROM notification WHERE account_id = ? LIMIT 5000",
                    "DELETE FROM mail WHERE account_id = ? LIMIT 5000",
                    "DELETE FROM preference WHERE account_id = ? LIMIT 5000",
                    "DELETE FROM preference_set WHERE account_id = ? LIMIT 5000",
                    "DELETE FROM known_space_name WHERE account_id = ? LIMIT 5000",
                    "DELETE FROM summary WHERE account_id = ? LIMIT 5000");
    // Moderation reasons are kept: they are about other people, who may need them.
    private static final String FORGET_MESSAGES =
            """
            UPDATE notification SET reason = NULL
            WHERE actor_id = ? AND kind IN ('INVITED', 'JOIN_REQUESTED') AND reason IS NOT NULL\
            """;

    private final Primary primary;

    ClosedAccounts(Primary primary) {
        this.primary = primary;
    }

    @Override
    public void remove(UUID personId) {
        primary.call(connection -> remove(connection, personId));
    }

    private static int remove(Connection connection, UUID personId) throws SQLException {
        for (String deletion : DELETIONS) {
            while (Sql.of(deletion, personId).update(connection) > 0) {
                // Repeat until no rows are left.
            }
        }
        return Sql.of(FORGET_MESSAGES, personId).update(connection);
    }
}
