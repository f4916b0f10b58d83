package com.rechain.dao.proposal.space.directory;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.proposal.space.SpaceReference;
import com.rechain.dao.proposal.space.SpaceVisibility;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;

/** Stores space references on the primary, in the caller's transaction. */
@ApplicationScoped
public class SpaceReferenceRepository {
    private static final String FIND =
            "SELECT id, slug, name, visibility, version, closed_reason FROM space_reference WHERE id = ?";
    private static final String ADD =
            """
            INSERT INTO space_reference (id, slug, name, visibility, version, closed_reason)
            VALUES (?, ?, ?, ?, ?, ?)
            ON DUPLICATE KEY UPDATE id = id\
            """;
    private static final String CHANGE =
            """
            UPDATE space_reference SET slug = ?, name = ?, visibility = ?, version = ?, closed_reason = ?
            WHERE id = ? AND version < ?\
            """;

    private final Primary primary;

    SpaceReferenceRepository(Primary primary) {
        this.primary = primary;
    }

    /** The reference in the database of {@code connection}, which may be a replica. */
    static Optional<SpaceReference> find(Connection connection, UUID id) throws SQLException {
        return Sql.of(FIND, id).first(connection, SpaceReferenceRepository::read);
    }

    /** Stores {@code space} if it is new. A stored one is not changed. */
    public void add(SpaceReference space) {
        Sql.of(ADD, space.id(), space.slug(), space.name(), space.visibility())
                .with(space.version(), space.closedReason())
                .update(primary);
    }

    /** Stores {@code space}, unless the stored version is the same or newer. */
    public void change(SpaceReference space) {
        add(space);
        Sql.of(CHANGE, space.slug(), space.name(), space.visibility(), space.version())
                .with(space.closedReason(), space.id(), space.version())
                .update(primary);
    }

    private static SpaceReference read(ResultSet row) throws SQLException {
        return new SpaceReference(
                Columns.id(row, "id"),
                row.getString("slug"),
                row.getString("name"),
                SpaceVisibility.valueOf(row.getString("visibility")),
                row.getLong("version"),
                row.getString("closed_reason"));
    }
}
