package com.rechain.dao.platform.runtime.failure;

import static org.assertj.core.api.Assertions.assertThat;

import com.mysql.cj.jdbc.exceptions.CommunicationsException;
import com.mysql.cj.jdbc.exceptions.MySQLTimeoutException;
import com.mysql.cj.jdbc.exceptions.MySQLTransactionRollbackException;
import com.mysql.cj.jdbc.exceptions.SQLError;
import jakarta.transaction.RollbackException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLSyntaxErrorException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class UnavailabilityTest {
    static Stream<Throwable> away() {
        return Stream.of(
                new CommunicationsException(
                        "Communications link failure",
                        new SocketTimeoutException("Read timed out")),
                new SQLNonTransientConnectionException(
                        "No operations allowed after connection closed.", "08003"),
                new MySQLTransactionRollbackException(
                        "Deadlock found when trying to get lock", "40001", 1213),
                new MySQLTimeoutException("Statement cancelled"),
                // Agroal throws these without state and code.
                new SQLException("Sorry, acquisition timeout!"),
                new SQLException("This connection is closed"),
                new SQLException("No operations allowed after statement closed.", "S1009"),
                new ConnectException("Connection refused"),
                new SocketException("Connection reset"));
    }

    @ParameterizedTest
    @MethodSource
    void away(Throwable failure) {
        assertThat(Unavailability.isCauseOf(failure)).isTrue();
        assertThat(
                        Unavailability.isCauseOf(
                                new IllegalStateException(new RuntimeException(failure))))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "1021, disk full",
        "1040, too many connections",
        "1045, account not there yet",
        "1053, shutdown",
        "1114, table full",
        "1203, too many connections of a user",
        "1205, lock wait",
        "1213, deadlock",
        "1226, limit of a user",
        "1290, --read-only",
        "1317, interrupted",
        "1792, read-only transaction",
        "1836, read-only mode",
        "1874, InnoDB read-only",
        "1927, killed (MariaDB)",
        "3032, offline mode",
        "3100, Group Replication without a majority",
        "3101, Group Replication refused the commit",
        "3168, server not available",
        "3169, session killed",
        "3781, new primary of the group catches up",
        "3797, group cannot be asked",
        "3989, schema read-only",
        "4031, idle for too long"
    })
    void errorCodesOfTemporaryFailures(int code, String what) {
        assertThat(Unavailability.isCauseOf(new SQLException("x", "HY000", code)))
                .as(what)
                .isTrue();
    }

    @Test
    void aTransactionAcrossShardsIsNoTemporaryFailure() {
        assertThat(
                        Unavailability.isCauseOf(
                                new SQLException(
                                        "multi-db transaction attempted: [target]", "70100", 1317)))
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "no healthy tablet available for 'keyspace:\"voting\" shard:\"-40\"'",
                "primary is not serving, there may be a reparent operation in progress",
                "primary is not serving, there is a reparent operation in progress",
                "current keyspace is being resharded",
                "destination shard is missing after a resharding operation",
                "vttablet: rpc error: code = Code(17) desc = operation not allowed in state NOT_SERVING",
                "vttablet: rpc error: code = Unavailable desc = error reading from server: EOF",
                "vttablet: rpc error: code = FailedPrecondition desc = disallowed due to rule: enforce denied tables",
                "primary buffer is full"
            })
    void messagesOfVitessWhileAPrimaryIsReplaced(String reason) {
        String message = "target: voting.-40.primary: " + reason;

        assertThat(Unavailability.isCauseOf(new SQLException(message, "HY000", 1105))).isTrue();
    }

    @Test
    void offlineModeWithAReason() {
        assertThat(
                        Unavailability.isCauseOf(
                                new SQLException(
                                        "The server is currently in offline mode since 2026-12-18 20:00:00, reason: switchover",
                                        "HY000",
                                        0)))
                .isTrue();
    }

    static Stream<Throwable> mistakes() {
        return Stream.of(
                new SQLIntegrityConstraintViolationException("Duplicate entry", "23000", 1062),
                new SQLSyntaxErrorException("You have an error", "42000", 1064),
                new SQLException("Unknown column", "42S22", 1054),
                new SQLException("Field 'x' doesn't have a default value", "HY000", 1364),
                new SQLException("Data too long for column", "22001", 1406),
                new SQLException("VT13001: [BUG] unexpected plan", "HY000", 1105),
                SQLError.createSQLException("General error", "S1000", null),
                new IOException("disk full"),
                new IllegalStateException(),
                new NullPointerException());
    }

    @ParameterizedTest
    @MethodSource
    void mistakes(Throwable failure) {
        assertThat(Unavailability.isCauseOf(failure)).isFalse();
    }

    @Test
    void nullIsNoUnavailability() {
        assertThat(Unavailability.isCauseOf(null)).isFalse();
    }

    @Test
    void theReasonOfAFailedCommitIsASuppressedException() {
        RollbackException failed =
                new RollbackException("ARJUNA016053: Could not commit transaction.");
        failed.addSuppressed(new CommunicationsException("Communications link failure", null));

        assertThat(Unavailability.isCauseOf(new RuntimeException(failed))).isTrue();
    }

    @Test
    void circularCausesDoNotLoopForever() {
        RuntimeException first = new RuntimeException();
        RuntimeException second = new RuntimeException(first);
        first.initCause(second);

        assertThat(Unavailability.isCauseOf(first)).isFalse();
    }

    @Test
    void aRefusedConnectionIsUnavailability() {
        String closedPort = "jdbc:mysql://127.0.0.1:1/x?connectTimeout=500";

        try (Connection _ = DriverManager.getConnection(closedPort, "u", "p")) {
            throw new AssertionError("a server listens on port 1");
        } catch (SQLException e) {
            assertThat(Unavailability.isCauseOf(e)).isTrue();
        }
    }
}
