package com.rechain.dao.notification.facts.copy;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.UUID;

/**
 * The names under which people outside a space last saw it. Their notifications and mails keep that
 * name, because a private space does not exist for them.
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

    /** Keeps the present name for a person who is outside from now on, unless one is kept. */
    public void keep(UUID spaceId, UUID accountId) {
        primary.call(connection -> Sql.of(KEEP).with(accountId, spaceId).update(connection));
    }

    /** Keeps the present name for a person outside who has just learned it. */
    public void renew(UUID spaceId, UUID accountId) {
        forget(spaceId, accountId);
        keep(spaceId, accountId);
    }

    /** A member always sees the present name. */
    public void forget(UUID spaceId, UUID accountId) {
        primary.call(connection -> Sql.of(FORGET).with(accountId, spaceId).update(connection));
    }
}
