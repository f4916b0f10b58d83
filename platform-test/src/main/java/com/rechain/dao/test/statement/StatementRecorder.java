package com.rechain.dao.test.statement;

import com.mysql.cj.BindValue;
import com.mysql.cj.Query;
import com.mysql.cj.jdbc.JdbcPreparedStatement;
import com.mysql.cj.protocol.Resultset;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A hook of the database driver that records every statement of a service under test. */
public final class StatementRecorder implements StatementListener {
    private static final System.Logger LOG = System.getLogger(StatementRecorder.class.getName());

    @Override
    public <T extends Resultset> @Nullable T preProcess(Supplier<String> sql, Query query) {
        try {
            if (query instanceof JdbcPreparedStatement prepared) {
                BindValue[] parameters = prepared.getQueryBindings().getBindValues();
                StatementsWithId.recordIfWanted(prepared.getPreparedSql(), parameters);
                RecordedStatements.recordAll(prepared.getPreparedSql(), parameters);
            } else {
                RecordedStatements.recordAll(sql.get());
            }
        } catch (RuntimeException | StackOverflowError e) {
            // An error while recording must not affect the service.
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Failed to record a statement; it is missing in the recording",
                    e);
        }
        return null;
    }
}
