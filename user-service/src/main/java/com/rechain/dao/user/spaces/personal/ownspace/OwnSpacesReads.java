package com.rechain.dao.user.spaces.personal.ownspace;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.http.paging.Cursor;
import com.rechain.dao.platform.http.paging.Page;
import com.rechain.dao.platform.storage.replica.PrimaryFirstReads;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.replica.Versioned;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.spaces.core.kind.SpaceKinds;
import com.rechain.dao.user.spaces.core.roster.RoleReads;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceReads;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceView;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import com.rechain.dao.user.spaces.governance.settings.SettingsReads;
import com.rechain.dao.user.spaces.governance.settings.SettingsView;
import com.rechain.dao.user.spaces.personal.ownspace.SpaceOverview.OwnMembership;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Reads a person's spaces and memberships, and space overviews, mostly from the replica. */
@ApplicationScoped
class OwnSpacesReads {
    private static final String SPACES =
            """
            SELECT s.*, m.role, m.joined_at, %s AS weight
            FROM membership m JOIN space s ON s.id = m.space_id
            WHERE m.account_id = ? AND m.state = 'ACTIVE' AND m.space_id < ?
            ORDER BY m.space_id DESC LIMIT ?\
            """
                    .formatted(WeightLedger.CURRENT_WEIGHT);

    private static final String MEMBERSHIP =
            """
            SELECT m.role, m.joined_at, %s AS weight FROM membership m
            WHERE m.space_id = ? AND m.account_id = ? AND m.state = 'ACTIVE'\
            """
                    .formatted(WeightLedger.CURRENT_WEIGHT);

    private static final String SPACE = "SELECT * FROM space WHERE id = ?";
    private static final String ID = "SELECT id FROM space WHERE slug = ?";

    private final ReplicaReads reads;
    private final PrimaryFirstReads primaryFirst;
    private final SpaceKinds kinds;

    OwnSpacesReads(ReplicaReads reads, PrimaryFirstReads primaryFirst, SpaceKinds kinds) {
        this.primaryFirst = primaryFirst;
        this.reads = reads;
        this.kinds = kinds;
    }

    /** A page of the spaces of an account, newest space first. */
    Page<OwnSpaceView> list(UUID accountId, int limit, @Nullable String cursor) {
        UUID before = Cursor.before(cursor);
        List<OwnSpaceView> rows =
                reads.read(c ->
                        Sql.of(SPACES, accountId, before, limit + 1).list(c, OwnSpacesReads::view));
        return Page.of(rows, limit, row -> Cursor.encode(row.space().id()));
    }

    Versioned<Optional<UUID>> idOf(String slug, long minVersion) {
        return reads.read(minVersion, c -> Sql.of(ID, slug).first(c, row -> Columns.id(row, 1)));
    }

    /** Reads the overview of any space, even a private one. The caller checks access. */
    Versioned<Optional<SpaceOverview>> withoutMembership(UUID id, long minVersion) {
        return reads.read(minVersion, c -> overview(c, id));
    }

    private Optional<SpaceOverview> overview(Connection connection, UUID id) throws SQLException {
        SpaceView space = Sql.of(SPACE, id).first(connection, SpaceReads::view).orElse(null);
        if (space == null) {
            return Optional.empty();
        }
        SettingsView settings = SettingsReads.latest(connection, id);
        List<UUID> admins =
                kinds.policy(space.kind()).listsAdmins() ? RoleReads.admins(connection, id) : null;
        return Optional.of(new SpaceOverview(space, settings, admins, null));
    }

    Versioned<Optional<OwnMembership>> membership(UUID spaceId, UUID accountId, long minVersion) {
        return reads.read(minVersion, c -> membership(c, spaceId, accountId));
    }

    /** Reads the primary first, so that a removal takes effect immediately. */
    Optional<OwnMembership> currentMembership(UUID spaceId, UUID accountId) {
        return primaryFirst.read(c -> membership(c, spaceId, accountId));
    }

    private static Optional<OwnMembership> membership(
            Connection connection, UUID spaceId, UUID accountId) throws SQLException {
        return Sql.of(MEMBERSHIP, spaceId, accountId)
                .first(
                        connection,
                        row ->
                                new OwnMembership(
                                        SpaceRole.valueOf(row.getString("role")),
                                        WeightLedger.weight(row),
                                        Columns.instant(row, "joined_at")));
    }

    private static OwnSpaceView view(ResultSet row) throws SQLException {
        return new OwnSpaceView(
                SpaceReads.view(row),
                SpaceRole.valueOf(row.getString("role")),
                WeightLedger.weight(row),
                Columns.instant(row, "joined_at"));
    }
}
