package com.rechain.dao.voting.box.space;

import com.rechain.dao.platform.background.event.Event;
import com.rechain.dao.platform.background.event.EventHandler;
import com.rechain.dao.platform.background.event.EventPayloads;
import com.rechain.dao.platform.cache.Invalidations;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Stores the visibility of spaces from the events of user-service. An older event never overwrites
 * a newer one.
 */
@ApplicationScoped
public class SpaceEventHandler implements EventHandler {
    private static final String STORE =
            """
            INSERT INTO space_visibility (space_id, visibility, version) VALUES (?, ?, ?)
            ON DUPLICATE KEY UPDATE
                visibility = IF(VALUES(version) > version, VALUES(visibility), visibility),
                version = GREATEST(version, VALUES(version))\
            """;

    private final Primary primary;
    private final Invalidations invalidations;
    private final EventPayloads payloads;

    SpaceEventHandler(Primary primary, Invalidations invalidations, EventPayloads payloads) {
        this.primary = primary;
        this.invalidations = invalidations;
        this.payloads = payloads;
    }

    /** The fields that both events share. The version is null when the space is created. */
    record SpaceVisibilityEvent(UUID spaceId, String visibility, @Nullable Long version) {}

    @Override
    public Set<String> types() {
        return Set.of("space.created.v1", "space.settings-changed.v1");
    }

    @Override
    public void handle(Event event) {
        SpaceVisibilityEvent space = payloads.read(event, SpaceVisibilityEvent.class);
        primary.call(connection -> store(connection, space));
        invalidations.afterCommit(List.of(SpaceVisibility.tag(space.spaceId())));
    }

    private static int store(Connection connection, SpaceVisibilityEvent space)
            throws SQLException {
        return Sql.of(STORE)
                .with(
                        space.spaceId(),
                        space.visibility(),
                        space.version() == null ? 0 : space.version())
                .update(connection);
    }
}
