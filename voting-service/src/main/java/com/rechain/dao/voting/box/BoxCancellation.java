package com.rechain.dao.voting.box;

import com.rechain.dao.platform.background.event.outbox.Outbox;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.record.MeetingRecords;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.voting.log.store.LogRecordRows;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Cancels a ballot box when its proposal is canceled or its vote cannot have a result. */
public final class BoxCancellation {
    private static final String DROP_ELECTORATE =
            "UPDATE electorate SET state = 'CANCELED' WHERE proposal_id = ? AND state = 'WAITING'";

    private static final UUID PLATFORM = new UUID(0, 0);

    private BoxCancellation() {}

    /** Why a vote cannot have a result. */
    public enum Failure {
        /** The vote has too many voters, or too much weight. */
        TOO_LARGE,
        /** The vote's totals were not decrypted in time. */
        NOT_OPENED,
        /** Too few trustees are still members when the vote is due to open. */
        TRUSTEES_LEFT,
        /** The vote had ended when a backup without its result was restored. */
        RESTORED,
        /** The sheet of paper ballots was not confirmed in time. */
        PAPER_MISSING,
        /** The token holders could not be read within a quarter of the voting period. */
        NODES_FAILED,
        /** The token has more holders than a vote can list. */
        TOO_MANY_HOLDERS,
        /** The token balances do not add up to the total supply. */
        SUPPLY_MISMATCH
    }

    /** The payload of vote.failed.v1. */
    record VoteFailed(UUID proposalId, UUID spaceId, Failure reason) {}

    /**
     * Cancels a box; returns false if it is already closed or canceled. Needs a transaction.
     *
     * @param by the account that canceled it; null or the all-zero id for the platform
     */
    public static boolean cancel(Connection connection, UUID proposalId, @Nullable UUID by)
            throws SQLException {
        return cancel(
                connection, MeetingRecords.canceled(proposalId, PLATFORM.equals(by) ? null : by));
    }

    /** Cancels a box, and appends the given record to the public log. */
    public static boolean cancel(Connection connection, VoteRecord cancellation)
            throws SQLException {
        Sql.of(DROP_ELECTORATE, cancellation.proposalId()).update(connection);
        boolean canceled = BoxRows.cancel(connection, cancellation.proposalId());
        if (canceled) {
            LogRecordRows.append(connection, cancellation);
        }
        return canceled;
    }

    /** Cancels a box, and asks proposal-service to cancel its proposal. */
    public static boolean fail(Connection connection, Outbox outbox, Box box, Failure reason)
            throws SQLException {
        boolean canceled = cancel(connection, box.proposalId(), null);
        if (canceled) {
            outbox.append(
                    "vote.failed.v1",
                    box.proposalId(),
                    new VoteFailed(box.proposalId(), box.spaceId(), reason));
        }
        return canceled;
    }
}
