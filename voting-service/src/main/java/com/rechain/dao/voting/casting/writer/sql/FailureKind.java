package com.rechain.dao.voting.casting.writer.sql;

import com.rechain.dao.platform.runtime.failure.Unavailability;
import java.sql.SQLException;

/** Why a transaction failed, and so what to do next. Nothing was written in any of these cases. */
public enum FailureKind {
    /** The primary cannot be reached or is read-only: no ballot can be written now. */
    UNAVAILABLE,
    /** Another transaction held the locks: a retry may succeed. */
    CONFLICT,
    /**
     * A row with this key exists already: a retry reads it first. If that fails too, the data is
     * wrong.
     */
    DUPLICATE,
    /** The database refuses something in the batch. */
    NOT_WRITABLE;

    private static final int LOCK_WAIT_TIMEOUT = 1205;
    private static final int DEADLOCK = 1213;
    private static final int DUPLICATE_KEY = 1062;

    /** MariaDB: a row has changed since it was read (with snapshot isolation of locking reads). */
    private static final int RECORD_CHANGED = 1020;

    public static FailureKind of(Exception failure) {
        // Check the codes first: Unavailability would classify a deadlock as an outage.
        return switch (failure instanceof SQLException sql ? sql.getErrorCode() : 0) {
            case LOCK_WAIT_TIMEOUT, DEADLOCK, RECORD_CHANGED -> CONFLICT;
            case DUPLICATE_KEY -> DUPLICATE;
            default -> Unavailability.isCauseOf(failure) ? UNAVAILABLE : NOT_WRITABLE;
        };
    }
}
