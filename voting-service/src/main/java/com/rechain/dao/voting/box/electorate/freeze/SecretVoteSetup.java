package com.rechain.dao.voting.box.electorate.freeze;

import com.rechain.dao.platform.storage.sql.SqlFunction;
import com.rechain.dao.voting.box.Box;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;

/** The extra steps of freezing a secret vote's electorate; implemented in {@code secret}. */
public interface SecretVoteSetup {
    /** Whether enough of the space's trustees are still members, if it has any. */
    boolean canBeOpened(Box box);

    /** Starts an election with fresh keys. */
    PendingElection prepare(Box box);

    /** Deletes up to {@code limit} credentials of an earlier attempt; returns their number. */
    int clearCredentials(Connection connection, UUID proposalId, int limit) throws SQLException;

    /** An election that is not stored yet. */
    interface PendingElection {
        /** Stores credentials for a chunk of voters. Pass each voter once, sorted by id. */
        void addCredentials(Connection connection, List<UUID> voterIds) throws SQLException;

        /**
         * Reads the space's current trustees, and returns the write that stores the election. Run
         * that write in the transaction that opens the box.
         */
        SqlFunction<Connection, ?> complete(String electorateRoot);
    }
}
