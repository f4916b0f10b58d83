package com.rechain.dao.proposal.search;

import com.rechain.dao.platform.http.paging.Cursor;
import com.rechain.dao.platform.http.paging.Page;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.proposal.proposal.ProposalRow;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Reads the versions of a proposal's content from the replica, newest first. The author sees all of
 * them. Others see the published one and later ones.
 */
@ApplicationScoped
public class VersionReads {
    private static final String READ =
            """
            SELECT revision, editor_id, edited_at, content FROM proposal_version
            WHERE proposal_id = ? AND revision >= ? AND revision < ? ORDER BY revision DESC LIMIT ?\
            """;

    private final ReplicaReads reads;

    VersionReads(ReplicaReads reads) {
        this.reads = reads;
    }

    /** The page of wordings of {@code row} after {@code cursor} that {@code viewer} may see. */
    Page<VersionView> page(
            ProposalRow row, @Nullable UUID viewer, int limit, @Nullable String cursor) {
        return reads.read(connection -> read(connection, row, viewer, limit, cursor));
    }

    /** Like {@link #page}, on the given connection. */
    static Page<VersionView> read(
            Connection connection,
            ProposalRow row,
            @Nullable UUID viewer,
            int limit,
            @Nullable String cursor)
            throws SQLException {
        long below = cursor == null ? Integer.MAX_VALUE : Cursor.decode(cursor, 1).number(0);
        Integer published = row.revisions().published();
        int lowest = row.isWrittenBy(viewer) || published == null ? 0 : published;
        List<VersionView> versions =
                Sql.of(READ, row.id(), lowest, below, limit + 1)
                        .list(connection, version -> view(version, published));
        return Page.of(versions, limit, last -> Cursor.encode(last.revision()));
    }

    private static VersionView view(ResultSet row, @Nullable Integer published)
            throws SQLException {
        int revision = row.getInt("revision");
        return new VersionView(
                revision,
                Columns.id(row, "editor_id"),
                Columns.instant(row, "edited_at"),
                published != null && published == revision,
                row.getString("content"));
    }
}
