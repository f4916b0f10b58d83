package com.rechain.dao.user.spaces.ownspace;

import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.paging.Cursor;
import com.rechain.dao.platform.paging.Page;
import com.rechain.dao.platform.replica.ReplicaReads;
import com.rechain.dao.platform.space.SpaceRole;
import com.rechain.dao.platform.sql.Columns;
import com.rechain.dao.platform.sql.Sql;
import com.rechain.dao.user.spaces.ownspace.SpaceOverview.OwnMembership;
import com.rechain.dao.user.spaces.settings.SettingsReads;
import com.rechain.dao.user.spaces.space.lookup.SpaceKey;
import com.rechain.dao.user.spaces.space.lookup.SpaceReads;
import com.rechain.dao.user.spaces.space.lookup.SpaceView;
import com.rechain.dao.user.spaces.weight.WeightLedger;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Reads from the replica which spaces a person belongs to. */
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

    private static final String ONE =
            """
            SELECT s.*, m.role, m.joined_at, %s AS weight
            FROM space s LEFT JOIN membership m ON m.space_id = s.id AND m.account_id = ? AND m.state = 'ACTIVE'
            WHERE (s.visibility <> 'PRIVATE' OR m.role IS NOT NULL) AND \
            """
                    .formatted(WeightLedger.CURRENT_WEIGHT);

    private final ReplicaReads reads;
    private final SettingsReads settings;

    OwnSpacesReads(ReplicaReads reads, SettingsReads settings) {
        this.settings = settings;
        this.reads = reads;
    }

    /** A page of the spaces of an account, newest space first. */
    Page<OwnSpaceView> list(UUID accountId, int limit, @Nullable String cursor) {
        UUID before = Cursor.before(cursor);
        List<OwnSpaceView> rows =
                reads.read(c ->
                        Sql.of(SPACES)
                                .with(accountId, before, limit + 1)
                                .list(c, OwnSpacesReads::view));
        return Page.of(rows, limit, row -> Cursor.encode(row.space().id()));
    }

    /** A space with what {@code viewer} is in it; empty if the viewer may not see it. */
    Optional<SpaceOverview> overview(SpaceKey key, Optional<UUID> viewer) {
        Sql one = Sql.of(ONE).with(viewer.orElse(Ids.BEFORE_ALL));
        Optional<Sql> query =
                switch (key) {
                    case SpaceKey.ById(UUID id) -> Optional.of(one.add("s.id = ?", id));
                    case SpaceKey.BySlug(String slug) -> Optional.of(one.add("s.slug = ?", slug));
                    case SpaceKey.Invalid() -> Optional.empty();
                };
        return query.flatMap(sql -> reads.read(c -> sql.first(c, OwnSpacesReads::found)))
                .map(found ->
                        new SpaceOverview(
                                found.space(),
                                settings.latest(found.space().id()),
                                found.membership()));
    }

    private record Found(SpaceView space, @Nullable OwnMembership membership) {}

    private static Found found(ResultSet row) throws SQLException {
        if (row.getString("role") == null) {
            return new Found(SpaceReads.view(row), null);
        }
        OwnSpaceView own = view(row);
        return new Found(own.space(), new OwnMembership(own.role(), own.weight(), own.joinedAt()));
    }

    private static OwnSpaceView view(ResultSet row) throws SQLException {
        return new OwnSpaceView(
                SpaceReads.view(row),
                SpaceRole.valueOf(row.getString("role")),
                WeightLedger.weight(row),
                Columns.instant(row, "joined_at"));
    }
}
