package com.rechain.dao.notification.facts.copy;

import com.rechain.dao.platform.domain.space.SpaceLookup;
import com.rechain.dao.platform.domain.userservice.UserServiceClient;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Stores spaces and their names. A space that is older than this service becomes "complete" when
 * {@link com.rechain.dao.notification.facts.backfill.SpaceBackfill} has imported its members and
 * delegations.
 */
@ApplicationScoped
public class Spaces {
    private static final String ADD =
            "INSERT IGNORE INTO space (id, slug, name, version, complete) VALUES (?, ?, ?, ?, FALSE)";
    private static final String CHANGE =
            "UPDATE space SET slug = ?, name = ?, version = ? WHERE id = ? AND version < ?";
    private static final String COMPLETE = "UPDATE space SET complete = TRUE WHERE id = ?";
    private static final String IS_COMPLETE = "SELECT complete FROM space WHERE id = ?";
    private static final String LOCK = IS_COMPLETE + " FOR UPDATE";
    private static final String FIND = "SELECT id, slug, name FROM space WHERE id IN ";

    private final Primary primary;
    private final UserServiceClient users;

    Spaces(Primary primary, UserServiceClient users) {
        this.primary = primary;
        this.users = users;
    }

    /** Stores the names of a space, unless a newer version is stored. */
    public void store(SpaceName space, long version) {
        primary.call(connection -> {
            Sql.of(ADD, space.id(), space.slug(), space.name(), version).update(connection);
            return Sql.of(CHANGE, space.slug(), space.name(), version, space.id(), version)
                    .update(connection);
        });
    }

    /** Stores a newly founded space as complete: events will supply all of its data. */
    public void recordFounded(SpaceName space) {
        store(space, 0);
        markComplete(space.id());
    }

    /** Whether the space needs no backfill: it is new, or its older data has been imported. */
    public boolean isComplete(UUID id) {
        return isComplete(IS_COMPLETE, id);
    }

    /**
     * Stores the name of a space, and locks it until the current transaction ends.
     *
     * @return whether it is complete, like {@link #isComplete}
     */
    public boolean lockAndCheckComplete(SpaceName space) {
        store(space, 0);
        return isComplete(LOCK, space.id());
    }

    public void markComplete(UUID id) {
        Sql.of(COMPLETE, id).update(primary);
    }

    /** Returns names by id, fetching missing ones from user-service. Call outside a transaction. */
    public Map<UUID, SpaceName> names(Collection<UUID> ids) {
        Map<UUID, SpaceName> names = new HashMap<>();
        if (ids.isEmpty()) {
            return names;
        }
        primary.call(connection -> names(connection, ids))
                .forEach(space -> names.put(space.id(), space));
        for (UUID id : ids) {
            if (!names.containsKey(id) && users.space(id) instanceof SpaceLookup.Known found) {
                SpaceName space = new SpaceName(id, found.slug(), found.name());
                store(space, 0);
                names.put(id, space);
            }
        }
        return names;
    }

    private boolean isComplete(String sql, UUID id) {
        return Sql.of(sql, id).first(primary, row -> row.getBoolean(1)).orElse(false);
    }

    /** Reads the names of the stored spaces among the ids, from a primary or a replica. */
    public static List<SpaceName> names(Connection connection, Collection<UUID> ids)
            throws SQLException {
        return ids.isEmpty()
                ? List.of()
                : Sql.of(FIND)
                        .inList(ids)
                        .list(
                                connection,
                                row ->
                                        new SpaceName(
                                                Columns.id(row, "id"),
                                                row.getString("slug"),
                                                row.getString("name")));
    }
}
