package com.rechain.dao.media.storage.file;

import com.rechain.dao.platform.file.FileKey;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the files that can be served: those that moderators have neither removed nor hidden
 * (withheld), plus a space's logo and cover even if hidden. Reads the replica and falls back to the
 * primary for missing keys, because a page shows a picture as soon as it is uploaded.
 */
@ApplicationScoped
public class ReadableFiles {
    private static final String FIND =
            """
            SELECT f.id, f.hash, f.width, f.height, f.colour, f.space_id, f.name,
                f.space_id IS NULL OR COALESCE(s.visibility, 'PRIVATE') <> 'PRIVATE' AS is_open
            FROM file f LEFT JOIN space s ON s.id = f.space_id
            WHERE (f.state = 'AVAILABLE' OR f.state = 'WITHHELD' AND f.hash IN (s.logo, s.cover)) AND f.hash IN \
            """;

    private final ReplicaReads reads;

    ReadableFiles(ReplicaReads reads) {
        this.reads = reads;
    }

    public Optional<ReadableFile> find(FileKey key) {
        return find(Set.of(key)).stream().findFirst();
    }

    /** The readable files with these keys, in no particular order. */
    public List<ReadableFile> find(Collection<FileKey> keys) {
        List<ReadableFile> found =
                new ArrayList<>(reads.read(connection -> find(connection, keys)));
        Set<FileKey> missing = new HashSet<>(keys);
        found.forEach(file -> missing.remove(file.key()));
        if (!missing.isEmpty()) {
            found.addAll(
                    reads.read(ReplicaReads.NEWEST, connection -> find(connection, missing))
                            .value());
        }
        return found;
    }

    private static List<ReadableFile> find(Connection connection, Collection<FileKey> keys)
            throws SQLException {
        if (keys.isEmpty()) {
            return List.of();
        }
        // Drops keys whose hash matches but whose size or colour does not.
        return Sql.of(FIND)
                .inList(keys.stream().map(FileKey::hash).toList())
                .list(connection, ReadableFiles::read)
                .stream()
                .filter(file -> keys.contains(file.key()))
                .toList();
    }

    private static ReadableFile read(ResultSet row) throws SQLException {
        return new ReadableFile(
                Columns.id(row, "id"),
                FileRows.key(row),
                Columns.idOrNull(row, "space_id"),
                row.getString("name"),
                row.getBoolean("is_open"));
    }
}
