package com.rechain.dao.voting.box.electorate.freeze;

import com.rechain.dao.platform.storage.sql.SqlFunction;
import com.rechain.dao.voting.box.Box;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;

/**
 * The extra steps of freezing the electorate of a secret vote. The subject {@code secret}
 * implements them.
 */
public interface SecretVoteSetup {
    /** Whether enough of the space's trustees are still members, if it has any. */
    boolean canBeOpened(Box box);

    /** Starts an election with fresh keys. */
    PendingElection prepare(Box box);

    /** Deletes up to {@code limit} credentials of an earlier attempt; returns their number. */
    int clearCredentials(Connection connection, UUID proposalId, int limit) throws SQLException;

    /** An election that is not stored yet. */
    interface PendingElection {
        /** Stores the credentials of the next voters. Each voter must come once, sorted by id. */
        void addCredentials(Connection connection, List<UUID> voterIds) throws SQLException;

        /**
         * Takes the space's present trustees, and returns the write that stores the election. Run
         * it in the transaction that opens the box.
         */
        SqlFunction<Connection, ?> complete(String electorateRoot);
    }
}
