package com.rechain.dao.media.storage.space;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/** The local copy of each space's visibility, closed flag, logo and cover. */
@ApplicationScoped
public class KnownSpaceRows {
    private static final String ADD =
            """
            INSERT IGNORE INTO space (id, visibility, closed, logo, cover, as_of)
            VALUES (?, ?, ?, ?, ?, ?)\
            """;
    private static final String CHANGE =
            """
            UPDATE space SET visibility = ?, closed = ?, logo = ?, cover = ?, as_of = ?
            WHERE id = ? AND as_of < ?\
            """;
    private static final String FIND =
            "SELECT id, visibility, closed, logo, cover FROM space WHERE id = ?";

    private final Primary primary;

    KnownSpaceRows(Primary primary) {
        this.primary = primary;
    }

    /** Stores the space's state as of {@code asOf}, unless a newer state is stored. */
    public void store(KnownSpace space, Instant asOf) {
        primary.call(connection -> {
            Sql.of(ADD, space.id(), space.visibility(), space.closed())
                    .with(space.logo(), space.cover(), asOf)
                    .update(connection);
            return Sql.of(CHANGE, space.visibility(), space.closed(), space.logo(), space.cover())
                    .with(asOf, space.id(), asOf)
                    .update(connection);
        });
    }

    /** The space, if an event or an earlier lookup has stored it. */
    public Optional<KnownSpace> find(UUID id) {
        return Sql.of(FIND, id)
                .first(
                        primary,
                        row ->
                                new KnownSpace(
                                        Columns.id(row, 1),
                                        Visibility.of(row.getString(2)),
                                        row.getBoolean(3),
                                        row.getString(4),
                                        row.getString(5)));
    }
}
