package com.rechain.dao.platform.runtime.failure;

import java.net.SocketException;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransactionRollbackException;
import java.sql.SQLTransientConnectionException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Distinguishes temporary failures, after which a retry can succeed, from bugs. */
public final class Unavailability {
    // SQLSTATE class 08: connection exception.
    private static final String CONNECTION_EXCEPTION = "08";
    // Failures that can be recognised only by their message: they have no code, or the code that
    // Vitess uses for everything.
    private static final List<String> TRANSIENT_MESSAGES =
            List.of(
                    // The connection pool.
                    "cquisition timeout",
                    "onnection is closed",
                    // The pool, if a connection is found dead when its transaction begins.
                    "association of connection to existing transaction",
                    // Connector/J, if the connection was lost in the middle of a batch.
                    "No operations allowed after",
                    // MySQL, if a reason was given for the offline mode.
                    "currently in offline mode",
                    // Vitess, if the primary of a shard is being replaced, or its rows are being
                    // moved.
                    "no healthy tablet available",
                    "a reparent operation in progress",
                    "is being resharded",
                    "missing after a resharding operation",
                    "disallowed due to rule",
                    "operation not allowed in state",
                    "wrong tablet type",
                    "tx engine can't accept new connections",
                    "primary buffer is full",
                    "request evicted for newer request",
                    "canceled before failover finished",
                    "code = Unavailable",
                    // Vitess's codes for a missing connection.
                    "VT14001",
                    "VT14002",
                    "VT14003");
    // Not transient, although Vitess reports it with the code of an interrupted statement.
    private static final String ACROSS_SHARDS = "multi-db transaction attempted";
    private static final int MAX_CAUSE_DEPTH = 20;

    private Unavailability() {}

    /**
     * Whether {@code failure}, or one of its causes, means that a server cannot be reached or
     * refuses for the moment: a database that is down, being replaced, read-only or overloaded, or
     * a transaction that lost a deadlock.
     */
    public static boolean isCauseOf(@Nullable Throwable failure) {
        return isCauseOf(failure, 0);
    }

    private static boolean isCauseOf(@Nullable Throwable failure, int depth) {
        if (failure == null || depth > MAX_CAUSE_DEPTH) {
            return false;
        }
        if (isUnavailability(failure) || isCauseOf(failure.getCause(), depth + 1)) {
            return true;
        }
        // A transaction manager reports a failed commit, and has the reason only as a suppressed
        // exception.
        for (Throwable suppressed : failure.getSuppressed()) {
            if (isCauseOf(suppressed, depth + 1)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isUnavailability(Throwable cause) {
        return switch (cause) {
            case SQLTransientConnectionException _,
                    SQLNonTransientConnectionException _,
                    SQLRecoverableException _,
                    SQLTransactionRollbackException _,
                    SQLTimeoutException _,
                    SocketException _ ->
                    true;
            case SQLException e -> isUnavailability(e);
            default -> false;
        };
    }

    private static boolean isUnavailability(SQLException e) {
        String state = e.getSQLState();
        String message = e.getMessage();
        if (message != null && message.contains(ACROSS_SHARDS)) {
            return false;
        }
        return TransientDatabaseError.hasCode(e.getErrorCode())
                || (state != null && state.startsWith(CONNECTION_EXCEPTION))
                || (message != null && TRANSIENT_MESSAGES.stream().anyMatch(message::contains));
    }
}
