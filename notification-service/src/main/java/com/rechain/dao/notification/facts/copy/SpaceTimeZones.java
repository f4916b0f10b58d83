package com.rechain.dao.notification.facts.copy;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Stores the time zone in which a space's votes end, if the space has chosen one. */
@ApplicationScoped
public class SpaceTimeZones {
    private static final String ADD =
            "INSERT IGNORE INTO space_clock (space_id, version, time_zone) VALUES (?, ?, ?)";
    private static final String CHANGE =
            "UPDATE space_clock SET version = ?, time_zone = ? WHERE space_id = ? AND version < ?";
    private static final String FIND =
            "SELECT space_id, time_zone FROM space_clock WHERE time_zone IS NOT NULL AND space_id IN ";

    private final Primary primary;

    SpaceTimeZones(Primary primary) {
        this.primary = primary;
    }

    /** Stores the time zone of a space, unless a newer version is already stored. */
    public void store(UUID spaceId, long version, @Nullable String timeZone) {
        primary.call(connection -> {
            Sql.of(ADD, spaceId, version, timeZone).update(connection);
            return Sql.of(CHANGE, version, timeZone, spaceId, version).update(connection);
        });
    }

    /** Returns the time zones by space id. Spaces without a time zone are left out. */
    public Map<UUID, String> timeZones(Collection<UUID> spaceIds) {
        if (spaceIds.isEmpty()) {
            return Map.of();
        }
        return Sql.of(FIND).inList(spaceIds).list(primary, SpaceTimeZones::zone).stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static Map.Entry<UUID, String> zone(ResultSet row) throws SQLException {
        return Map.entry(Columns.id(row, "space_id"), row.getString("time_zone"));
    }
}
