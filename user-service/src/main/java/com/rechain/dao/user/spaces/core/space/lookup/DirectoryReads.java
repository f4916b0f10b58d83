package com.rechain.dao.user.spaces.core.space.lookup;

import com.rechain.dao.platform.http.paging.Cursor;
import com.rechain.dao.platform.http.paging.Page;
import com.rechain.dao.platform.http.paging.PageLimit;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.replica.Versioned;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Lists public spaces by rank: first those an operator featured, then official, then largest. */
@ApplicationScoped
public class DirectoryReads {
    private static final int SHOWCASE_SIZE = 6;

    /** Smaller spaces may be trials; the start page shows them only if they are featured. */
    private static final int MIN_JOINED_MEMBERS = 5;

    // SpaceSizes counts at most 10,000 joins, so placement and "official" outrank size.
    private static final String RANKED =
            """
            SELECT * FROM (
                SELECT s.*, l.members, l.placement, IF(s.closed_at IS NULL,
                    COALESCE(l.placement * 1000000 + l.joined_members, 0) + s.official * 100000, -1) AS score
                FROM space s LEFT JOIN space_listing l ON l.space_id = s.id
                WHERE s.visibility = 'PUBLIC' AND s.status = 'ACTIVE') ranked
            WHERE (score < ? OR (score = ? AND id > ?))\
            """;
    private static final String ORGANISATION =
            "SELECT space_id FROM space_listing WHERE placement = 2";

    private final ReplicaReads reads;

    DirectoryReads(ReplicaReads reads) {
        this.reads = reads;
    }

    private record Ranked(SpaceView space, Placement placement, long score) {}

    /** Returns one page. If two spaces have the same rank, the older comes first. */
    public Page<SpaceView> list(SpaceFilter filter, int limit, @Nullable String cursor) {
        Sql select = select(filter, limit + 1, cursor);
        return page(reads.read(c -> select.list(c, DirectoryReads::ranked)), limit);
    }

    Versioned<Page<SpaceView>> firstPage(long minVersion) {
        Sql select = select(SpaceFilter.ALL, PageLimit.DEFAULT + 1, null);
        return reads.read(
                minVersion, c -> page(select.list(c, DirectoryReads::ranked), PageLimit.DEFAULT));
    }

    Versioned<ShowcaseView> showcase(long minVersion) {
        return reads.read(minVersion, DirectoryReads::readShowcase);
    }

    private static ShowcaseView readShowcase(Connection connection) throws SQLException {
        boolean isSingleOrganisation = !Sql.of(ORGANISATION).ids(connection).isEmpty();
        List<Ranked> top =
                select(SpaceFilter.ALL, SHOWCASE_SIZE, null)
                        .list(connection, DirectoryReads::ranked)
                        .stream()
                        .filter(one -> one.score() >= MIN_JOINED_MEMBERS)
                        .toList();
        Placement shown =
                isSingleOrganisation || top.isEmpty()
                        ? Placement.ORGANISATION
                        : top.getFirst().placement();
        return new ShowcaseView(
                top.stream().filter(one -> one.placement() == shown).map(Ranked::space).toList(),
                isSingleOrganisation);
    }

    private static Sql select(SpaceFilter filter, int limit, @Nullable String cursor) {
        Cursor after = cursor == null ? null : Cursor.decode(cursor, 2);
        long score = after == null ? Integer.MAX_VALUE : after.number(0);
        UUID id = after == null ? Ids.BEFORE_ALL : after.uuid(1);
        return filter.addTo(Sql.of(RANKED, score, score, id))
                .add(" ORDER BY score DESC, id LIMIT ?", limit);
    }

    private static Page<SpaceView> page(List<Ranked> rows, int limit) {
        return Page.of(rows, limit, last -> Cursor.encode(last.score(), last.space().id()))
                .map(Ranked::space);
    }

    private static Ranked ranked(ResultSet row) throws SQLException {
        return new Ranked(
                SpaceReads.withMembers(row, row.getObject("members", Integer.class)),
                Placement.of(row.getInt("placement")),
                row.getLong("score"));
    }
}
