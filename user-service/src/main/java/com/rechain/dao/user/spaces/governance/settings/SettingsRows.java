package com.rechain.dao.user.spaces.governance.settings;

import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.spaces.governance.settings.content.CanonicalSettings;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;

/** Reads and adds versions of settings, over a connection to the primary or the replica. */
final class SettingsRows {
    private static final String LATEST =
            "SELECT * FROM space_settings WHERE space_id = ? ORDER BY version DESC LIMIT 1";
    private static final String WITH_SCALE =
            """
            SELECT settings.*, space.weight_decimals, space.weight_unit
            FROM space LEFT JOIN space_settings settings ON settings.space_id = space.id
            WHERE space.id = ? ORDER BY settings.version DESC LIMIT 1\
            """;
    private static final String FIND =
            "SELECT * FROM space_settings WHERE space_id = ? AND version = ?";
    private static final String INSERT =
            """
            INSERT INTO space_settings (space_id, version, content, sha256, set_by, proposal_id, set_at)
            VALUES (?, ?, ?, ?, ?, ?, ?)\
            """;

    private SettingsRows() {}

    static SettingsView latest(Connection connection, UUID spaceId) throws SQLException {
        return Sql.of(LATEST, spaceId)
                .first(connection, SettingsRows::view)
                .orElseGet(() -> SettingsView.defaults(spaceId));
    }

    /** The current settings of a space that exists, with the scale of their amounts. */
    static ScaledSettings withScale(Connection connection, UUID spaceId) throws SQLException {
        return Sql.of(WITH_SCALE, spaceId)
                .first(
                        connection,
                        row ->
                                new ScaledSettings(
                                        row.getString("content") == null
                                                ? SettingsView.defaults(spaceId)
                                                : view(row),
                                        WeightScale.read(row)))
                .orElseThrow();
    }

    static Optional<SettingsView> find(Connection connection, UUID spaceId, long version)
            throws SQLException {
        return version == 0
                ? Optional.of(SettingsView.defaults(spaceId))
                : Sql.of(FIND, spaceId, version).first(connection, SettingsRows::view);
    }

    static int insert(Connection connection, SettingsView view) throws SQLException {
        return Sql.of(INSERT)
                .with(view.spaceId(), view.version(), CanonicalSettings.text(view.settings()))
                .with(view.sha256(), view.setBy(), view.proposalId(), view.setAt())
                .update(connection);
    }

    private static SettingsView view(ResultSet row) throws SQLException {
        return new SettingsView(
                Columns.id(row, "space_id"),
                row.getLong("version"),
                row.getString("sha256"),
                CanonicalSettings.parse(row.getString("content")),
                Columns.idOrNull(row, "set_by"),
                Columns.idOrNull(row, "proposal_id"),
                Columns.instant(row, "set_at"));
    }
}
