package com.rechain.dao.voting.box.electorate.store;

import com.rechain.dao.platform.storage.sql.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;

/** Stores the spaces in which each person has been eligible to vote. */
public final class VoterSpaceRows {
    // The hint makes each shard commit its own rows. Only Vitess reads it.
    private static final String ADD =
            "INSERT /*vt+ MULTI_SHARD_AUTOCOMMIT=1 */ IGNORE INTO voter_space (voter_id, space_id) VALUES (?, ?)";

    private VoterSpaceRows() {}

    /** Adds one or more voters to a space. Must not run in a transaction. */
    public static int add(Connection connection, UUID spaceId, List<UUID> voters)
            throws SQLException {
        Sql insert = Sql.of(ADD, voters.getFirst(), spaceId);
        voters.stream().skip(1).forEach(voter -> insert.add(", (?, ?)", voter, spaceId));
        return insert.update(connection);
    }
}
