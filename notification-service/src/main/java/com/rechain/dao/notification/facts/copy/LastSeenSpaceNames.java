package com.rechain.dao.notification.facts.copy;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.UUID;

/**
 * Stores the name that a space had when a non-member last saw it. That person's notifications and
 * mails keep this name, because non-members must not see changes to a private space.
 */
@ApplicationScoped
public class LastSeenSpaceNames {
    private static final String SAVE_IF_ABSENT =
            "INSERT IGNORE INTO known_space_name (account_id, space_id, name) SELECT ?, id, name FROM space WHERE id = ?";
    private static final String DELETE =
            "DELETE FROM known_space_name WHERE account_id = ? AND space_id = ?";

    private final Primary primary;

    LastSeenSpaceNames(Primary primary) {
        this.primary = primary;
    }

    /** Saves the space's current name for a non-member, unless a name is already saved. */
    public void saveIfAbsent(UUID spaceId, UUID accountId) {
        Sql.of(SAVE_IF_ABSENT, accountId, spaceId).update(primary);
    }

    /** Replaces the saved name with the current one, which the non-member has just been shown. */
    public void renew(UUID spaceId, UUID accountId) {
        delete(spaceId, accountId);
        saveIfAbsent(spaceId, accountId);
    }

    /** Deletes the saved name, because a member always sees the current name. */
    public void delete(UUID spaceId, UUID accountId) {
        Sql.of(DELETE, accountId, spaceId).update(primary);
    }
}
