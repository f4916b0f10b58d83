package com.rechain.dao.platform.runtime.failure;

import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Error codes of MySQL, MariaDB, Group Replication and Vitess for temporary problems, after which a
 * retry can succeed. None of them is caused by the statement itself.
 */
enum TransientDatabaseError {
    // The server is stopping, starting, in maintenance, or being replaced by another one.
    SHUTDOWN(1053),
    READ_ONLY(1290),
    READ_ONLY_TRANSACTION(1792),
    READ_ONLY_MODE(1836),
    STORAGE_READ_ONLY(1874),
    OFFLINE_MODE(3032),
    NOT_AVAILABLE(3168),
    SCHEMA_READ_ONLY(3989),

    // Group Replication: there is no majority, a member is leaving or joining, or a new primary is
    // catching up.
    REPLICATION_HOOK(3100),
    ROLLED_BACK_AT_COMMIT(3101),
    HELD_TOO_LONG(3781),
    HELD_AND_KILLED(3782),
    CONSISTENCY_NOT_ALLOWED(3796),
    CONSISTENCY_BEFORE(3797),
    CONSISTENCY_AFTER(3798),
    CONSISTENCY_NOT_BEGUN(3799),

    // The session was ended from outside, which does not mean that its statement was wrong.
    INTERRUPTED(1317),
    CONNECTION_KILLED(1927),
    STATEMENT_TIMEOUT(1969),
    QUERY_TIMEOUT(3024),
    SESSION_KILLED(3169),
    IDLE_TOO_LONG(4031),

    // Accounts may be locked, and passwords changed, while a server is being replaced.
    ACCESS_DENIED(1045),
    PASSWORD_EXPIRED(1862),
    ACCOUNT_LOCKED(3118),

    // The server is overloaded or full.
    DISK_FULL(1021),
    OUT_OF_MEMORY(1037),
    TOO_MANY_CONNECTIONS(1040),
    OUT_OF_RESOURCES(1041),
    TABLE_FULL(1114),
    HOST_BLOCKED(1129),
    NO_THREAD(1135),
    TOO_MANY_OF_A_USER(1203),
    TOO_MANY_LOCKS(1206),
    LIMIT_OF_A_USER(1226),
    TOO_MANY_TRANSACTIONS(1637),
    UNDO_LOG_FULL(3019),
    DISK_FULL_AT_ONCE(3675),

    // A conflict with another transaction.
    RECORD_CHANGED(1020),
    LOCK_WAIT_TIMEOUT(1205),
    DEADLOCK(1213),
    TEMPORARY(1297),
    TABLE_CHANGED(1412),
    TO_PREPARE_AGAIN(1615),
    LOCK_WAIT_ABORTED(1689),
    LOCK_NOT_FREE(3572);

    private static final Set<Integer> CODES =
            Arrays.stream(values()).map(error -> error.code).collect(Collectors.toSet());

    private final int code;

    TransientDatabaseError(int code) {
        this.code = code;
    }

    static boolean hasCode(int code) {
        return CODES.contains(code);
    }
}
