package com.rechain.dao.voting.log.store;

import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.log.Tile;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;

/** Stores inner hashes of the public log's Merkle tree, which are served in blocks (tiles). */
public final class LogNodeRows {
    // IGNORE, because each sequencer computes the same hash from the same entries.
    private static final String ADD =
            "INSERT IGNORE INTO log_node (lane, level, position, hash) VALUES ";
    private static final String TILE =
            """
            SELECT hash FROM log_node
            WHERE lane = 0 AND level = ? AND position >= ? AND position < ? ORDER BY position\
            """;

    private LogNodeRows() {}

    /**
     * One hash of a tile.
     *
     * @param position its number within its level
     * @param hash in hexadecimal
     */
    public record Node(int level, long position, String hash) {}

    public static void add(Connection connection, List<Node> nodes) throws SQLException {
        Sql.of(ADD)
                .rows(
                        nodes,
                        node ->
                                Sql.row(
                                        0,
                                        node.level(),
                                        node.position(),
                                        HexFormat.of().parseHex(node.hash())))
                .update(connection);
    }

    /** The hashes of a tile, as far as they exist. */
    public static List<byte[]> hashesOf(Connection connection, Tile tile) throws SQLException {
        return Sql.of(TILE, tile.level(), tile.first(), tile.first() + tile.width())
                .list(connection, row -> row.getBytes(1));
    }
}
