package com.rechain.dao.voting.casting.writer.sql;

import com.rechain.dao.voting.casting.writer.decision.BatchPlan;
import java.sql.SQLException;

/** The connection was lost during the commit, so the batch of ballots may or may not be stored. */
public final class CommitUnknownException extends SQLException {
    private final transient BatchPlan plan;

    public CommitUnknownException(BatchPlan plan, SQLException cause) {
        super(cause.getMessage(), cause.getSQLState(), cause.getErrorCode(), cause);
        this.plan = plan;
    }

    public BatchPlan plan() {
        return plan;
    }
}
