package com.rechain.dao.user.spaces.core.space.lookup;

import com.rechain.dao.platform.http.paging.Cursor;
import com.rechain.dao.platform.http.paging.Page;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.replica.Versioned;
import com.rechain.dao.platform.storage.replica.freshness.Freshness;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.shared.web.NotFound;
import com.rechain.dao.user.spaces.core.template.Joining;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Reads spaces from the replica. A private space is only found for its members. */
@ApplicationScoped
public class SpaceReads {
    private static final UUID ANONYMOUS = new UUID(0, 0);

    // Ids grow with time, so the newest space comes first.
    private static final String LIST =
            """
            SELECT * FROM space
            WHERE visibility = 'PUBLIC' AND status = 'ACTIVE' AND id < ?\
            """;
    private static final String VISIBLE =
            """
            AND (visibility <> 'PRIVATE' OR EXISTS (
                SELECT 1 FROM membership m
                WHERE m.space_id = space.id AND m.account_id = ? AND m.state = 'ACTIVE'))\
            """;
    private static final String BY_ID = "SELECT * FROM space WHERE id = ? " + VISIBLE;
    private static final String BY_SLUG = "SELECT * FROM space WHERE slug = ? " + VISIBLE;

    private final ReplicaReads reads;
    private final Freshness freshness;

    SpaceReads(ReplicaReads reads, Freshness freshness) {
        this.reads = reads;
        this.freshness = freshness;
    }

    /** A page of the public spaces, newest first. */
    public Page<SpaceView> list(SpaceFilter filter, int limit, @Nullable String cursor) {
        return list(freshness.required(), filter, limit, cursor).value();
    }

    /** A page of the public spaces, from data that is at least as new as the given version. */
    Versioned<Page<SpaceView>> list(
            long minVersion, SpaceFilter filter, int limit, @Nullable String cursor) {
        UUID before = Cursor.before(cursor);
        Sql list = filter.addTo(Sql.of(LIST, before));
        list.add(" ORDER BY id DESC LIMIT ?", limit + 1);
        return reads.read(
                minVersion,
                c ->
                        Page.of(
                                list.list(c, SpaceReads::view),
                                limit,
                                row -> Cursor.encode(row.id())));
    }

    /** The space, if {@code viewer} may see it. Without a viewer, if everyone may see it. */
    public Optional<SpaceView> visible(SpaceKey key, Optional<UUID> viewer) {
        return find(freshness.required(), key, viewer.orElse(ANONYMOUS)).value();
    }

    /** Like {@link #visible}, but throws {@code not-found} if there is no such space. */
    public SpaceView require(String idOrSlug, Optional<UUID> viewer) {
        return visible(SpaceKey.parse(idOrSlug), viewer)
                .orElseThrow(() -> new ProblemException(NotFound.space()));
    }

    /** The space unless it is private, from data that is at least as new as the given version. */
    Versioned<Optional<SpaceView>> findNonPrivate(SpaceKey key, long minVersion) {
        return find(minVersion, key, ANONYMOUS);
    }

    private Versioned<Optional<SpaceView>> find(long minVersion, SpaceKey key, UUID viewer) {
        return switch (key) {
            case SpaceKey.ById(UUID id) ->
                    reads.read(
                            minVersion, c -> Sql.of(BY_ID, id, viewer).first(c, SpaceReads::view));
            case SpaceKey.BySlug(String slug) ->
                    reads.read(
                            minVersion,
                            c -> Sql.of(BY_SLUG, slug, viewer).first(c, SpaceReads::view));
            case SpaceKey.Invalid() -> new Versioned<>(0, Optional.empty());
        };
    }

    /** Maps a row of the {@code space} table. */
    public static SpaceView view(ResultSet row) throws SQLException {
        return withMembers(row, null);
    }

    static SpaceView withMembers(ResultSet row, @Nullable Integer members) throws SQLException {
        String closedReason = row.getString("closed_reason");
        return new SpaceView(
                Columns.id(row, "id"),
                row.getString("slug"),
                row.getString("name"),
                row.getString("about"),
                row.getString("logo"),
                row.getString("cover"),
                Visibility.valueOf(row.getString("visibility")),
                Joining.valueOf(row.getString("joining")),
                row.getBoolean("ballot_links"),
                SpaceStatus.valueOf(row.getString("status")),
                closedReason != null,
                closedReason,
                row.getBoolean("join_without_weight"),
                row.getInt("weight_decimals"),
                row.getString("weight_unit"),
                SpaceToken.read(row),
                row.getBoolean("official") ? true : null,
                members,
                Columns.instant(row, "created_at"),
                Columns.instant(row, "updated_at"),
                row.getLong("version"));
    }
}
