package com.rechain.dao.platform.runtime.measure;

import com.rechain.dao.platform.runtime.failure.Causes;
import java.net.SocketTimeoutException;
import java.sql.SQLException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The kinds of database errors, few enough to be a metric label. */
enum QueryError {
    /** No answer within the timeout of the socket or the statement. */
    TIMEOUT,
    /** The wait for a lock timed out. */
    LOCK_WAIT,
    DEADLOCK,
    /** The database is down or has closed the connection. */
    CONNECTION,
    /** A unique or foreign key was violated, which is the normal outcome of a lost race. */
    CONSTRAINT,
    OTHER;

    private static final int LOCK_WAIT_TIMEOUT = 1205;
    private static final int DEADLOCK_FOUND = 1213;
    private static final int STATEMENT_TIMEOUT = 3024;
    private static final int STATEMENT_TIMEOUT_MARIADB = 1969;
    private static final int MAX_CAUSE_DEPTH = 10;

    static QueryError of(Throwable thrown) {
        if (isTimeout(thrown)) {
            return TIMEOUT;
        }
        return thrown instanceof SQLException e ? of(e) : OTHER;
    }

    String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    private static QueryError of(SQLException e) {
        return switch (e.getErrorCode()) {
            case LOCK_WAIT_TIMEOUT -> LOCK_WAIT;
            case DEADLOCK_FOUND -> DEADLOCK;
            case STATEMENT_TIMEOUT, STATEMENT_TIMEOUT_MARIADB -> TIMEOUT;
            default -> ofState(e.getSQLState());
        };
    }

    private static QueryError ofState(@Nullable String state) {
        if (state == null) {
            return OTHER;
        }
        return state.startsWith("08") ? CONNECTION : state.startsWith("23") ? CONSTRAINT : OTHER;
    }

    private static boolean isTimeout(Throwable thrown) {
        return Causes.of(thrown).stream()
                .limit(MAX_CAUSE_DEPTH)
                .anyMatch(SocketTimeoutException.class::isInstance);
    }
}
