package com.rechain.dao.user.operator.space;

import com.rechain.dao.platform.http.paging.Cursor;
import com.rechain.dao.platform.http.paging.Page;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.shared.text.NameSearch;
import com.rechain.dao.user.spaces.core.space.lookup.Placement;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceToken;
import com.rechain.dao.user.spaces.core.space.lookup.Visibility;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Reads spaces as operators see them, including private ones. */
@ApplicationScoped
class PlatformSpaceReads {
    private static final String SELECT =
            """
            SELECT s.id, s.slug, s.name, s.visibility, s.closed_reason, s.closed_at, s.created_at,
                s.official, s.token_chain_id, s.token_contract,
                (SELECT l.placement FROM space_listing l WHERE l.space_id = s.id) AS placement,
                (SELECT COUNT(*) FROM membership m WHERE m.space_id = s.id AND m.state = 'ACTIVE') AS members
            FROM space s\
            """;

    private final ReplicaReads reads;

    PlatformSpaceReads(ReplicaReads reads) {
        this.reads = reads;
    }

    /** Reads the space's latest committed state. */
    Optional<PlatformSpaceView> find(UUID id) {
        return reads.read(
                        ReplicaReads.NEWEST,
                        c ->
                                Sql.of(SELECT)
                                        .where("s.id = ?", id)
                                        .first(c, PlatformSpaceReads::view))
                .value();
    }

    /**
     * A page of the spaces, newest first.
     *
     * @param search a part of the name or slug; null for all
     * @param closed whether only closed or only open ones are wanted; null for both
     */
    Page<PlatformSpaceView> list(
            @Nullable NameSearch search,
            @Nullable Boolean closed,
            int limit,
            @Nullable String cursor) {
        UUID before = Cursor.before(cursor);
        Sql select = Sql.of(SELECT).where("s.id < ?", before);
        if (closed != null) {
            select.where(closed ? "s.closed_at IS NOT NULL" : "s.closed_at IS NULL");
        }
        if (search != null) {
            select.add(search.condition("s.name", "s.slug"));
        }
        select.add(" ORDER BY s.id DESC LIMIT ?", limit + 1);
        List<PlatformSpaceView> rows = reads.read(c -> select.list(c, PlatformSpaceReads::view));
        return Page.of(rows, limit, last -> Cursor.encode(last.id()));
    }

    private static PlatformSpaceView view(ResultSet row) throws SQLException {
        String closedReason = row.getString("closed_reason");
        return new PlatformSpaceView(
                Columns.id(row, "id"),
                row.getString("slug"),
                row.getString("name"),
                Visibility.valueOf(row.getString("visibility")),
                row.getInt("members"),
                closedReason != null,
                closedReason,
                Columns.instantOrNull(row, "closed_at"),
                Columns.instant(row, "created_at"),
                Placement.of(row.getInt("placement")),
                row.getBoolean("official"),
                SpaceToken.read(row));
    }
}
