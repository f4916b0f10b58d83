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
public class KnownSpaceNames {
    private static final String KEEP =
            "INSERT IGNORE INTO known_space_name (account_id, space_id, name) SELECT ?, id, name FROM space WHERE id = ?";
    private static final String FORGET =
            "DELETE FROM known_space_name WHERE account_id = ? AND space_id = ?";

    private final Primary primary;

    KnownSpaceNames(Primary primary) {
        this.primary = primary;
    }

    /** Saves the space's current name for a non-member, unless a name is already saved. */
    public void keep(UUID spaceId, UUID accountId) {
        primary.call(Sql.of(KEEP).with(accountId, spaceId)::update);
    }

    /** Replaces the saved name with the current one, which the non-member has just been shown. */
    public void renew(UUID spaceId, UUID accountId) {
        forget(spaceId, accountId);
        keep(spaceId, accountId);
    }

    /** Deletes the saved name, because a member always sees the current name. */
    public void forget(UUID spaceId, UUID accountId) {
        primary.call(Sql.of(FORGET).with(accountId, spaceId)::update);
    }
}
