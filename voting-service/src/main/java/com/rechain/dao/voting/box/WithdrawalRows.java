package com.rechain.dao.voting.box;

import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.voting.log.store.LogRecordRows;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Stores the withdrawals of candidates. They exist only as records of the public log, so none can
 * count without being logged.
 */
public final class WithdrawalRows {

    private WithdrawalRows() {}

    /**
     * Logs a withdrawal. The transaction must hold the lock of the box.
     *
     * @param by null if the candidate withdrew in an earlier vote
     */
    public static void add(
            Connection connection, Box box, int choice, @Nullable UUID by, Instant at)
            throws SQLException {
        LogRecordRows.append(
                connection,
                new VoteRecord(VoteRecord.Kind.CANDIDATE_WITHDRAWN, box.proposalId())
                        .with("choice", choice)
                        .with("by", by)
                        .with("at", at));
    }

    /** The numbers of the withdrawn candidates, ascending. Only elections need a query. */
    public static List<Integer> find(Connection connection, Box box) throws SQLException {
        if (!box.rules().isElection()) {
            return List.of();
        }
        return LogRecordRows.documents(
                        connection, box.proposalId(), VoteRecord.Kind.CANDIDATE_WITHDRAWN)
                .stream()
                .map(record -> StrictJson.parse(record).orElseThrow().path("choice").asInt())
                .sorted()
                .toList();
    }
}
