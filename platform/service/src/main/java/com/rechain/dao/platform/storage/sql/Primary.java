package com.rechain.dao.platform.storage.sql;

import com.rechain.dao.platform.runtime.MemoryFirst;
import io.agroal.api.AgroalDataSource;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;

/** Runs plain SQL on the primary database. */
@ApplicationScoped
public class Primary {
    private final AgroalDataSource dataSource;

    Primary(AgroalDataSource dataSource) {
        this.dataSource = dataSource;
    }

    /**
     * Runs {@code work} in the current transaction, on the connection that entities use too.
     * Without a transaction, each statement is committed by itself.
     *
     * @throws IllegalStateException if a statement fails; the cause is the {@link SQLException}
     */
    public <T> T call(SqlFunction<Connection, T> work) {
        MemoryFirst.leaveEventLoop();
        try (Connection connection = dataSource.getConnection()) {
            return work.apply(connection);
        } catch (SQLException e) {
            throw new IllegalStateException("A statement failed on the primary", e);
        }
    }

    /** Runs {@code work} in a new transaction, as {@link #call} does. */
    public <T> T transact(SqlFunction<Connection, T> work) {
        return QuarkusTransaction.requiringNew().call(() -> call(work));
    }
}
