package com.rechain.dao.user.spaces.governance.settings;

import com.rechain.dao.platform.storage.replica.ReplicaReads;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Reads the settings of a space from the replica. */
@ApplicationScoped
public class SettingsReads {
    private final ReplicaReads reads;

    SettingsReads(ReplicaReads reads) {
        this.reads = reads;
    }

    public SettingsView latest(UUID spaceId) {
        return reads.read(c -> SettingsRows.latest(c, spaceId));
    }

    /** The current settings in the database of {@code connection}. */
    public static SettingsView latest(Connection connection, UUID spaceId) throws SQLException {
        return SettingsRows.latest(connection, spaceId);
    }

    /** The settings of {@code version}; the latest ones if it is null. */
    Optional<SettingsView> find(UUID spaceId, @Nullable Long version) {
        return reads.read(c ->
                version == null
                        ? Optional.of(SettingsRows.latest(c, spaceId))
                        : SettingsRows.find(c, spaceId, version));
    }
}
