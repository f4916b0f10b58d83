package com.rechain.dao.platform.storage.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rechain.dao.platform.id.Ids;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.test.junit.QuarkusTest;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import jakarta.inject.Inject;
import java.math.BigInteger;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

@QuarkusTest
class PrimaryIT {
    private static final String ADD = "INSERT INTO note (id, title) VALUES (?, ?)";
    private static final String TITLE = "SELECT title FROM note WHERE id = ?";
    private static final String VALUES =
            "SELECT CAST(? AS BINARY(16)) AS id, CAST(? AS DATETIME(6)) AS at, CAST(? AS DECIMAL(65)) AS weight";

    @Inject Primary primary;

    @Test
    void valuesAreReadAsTheyWereWritten() {
        UUID id = Ids.next();
        Instant at = Instant.parse("2026-12-24T17:00:00.123456Z");
        BigInteger weight = BigInteger.TEN.pow(64);

        Row byName = Sql.of(VALUES, id, at, weight).first(primary, Row::byName).orElseThrow();
        Row byIndex =
                primary.call(connection -> {
                    try (PreparedStatement select = connection.prepareStatement(VALUES)) {
                        Columns.set(select, 1, id);
                        Columns.set(select, 2, at);
                        Columns.set(select, 3, weight);
                        try (ResultSet row = select.executeQuery()) {
                            row.next();
                            return Row.byIndex(row);
                        }
                    }
                });

        assertThat(byName).isEqualTo(new Row(id, at, weight)).isEqualTo(byIndex);
    }

    @Test
    void callbacksOnOtherThreadsDoNotJoinTheTransaction() {
        // Otherwise a response of Redis can still hold the transaction when it is committed, and
        // the commit fails.
        boolean joined =
                QuarkusTransaction.requiringNew()
                        .call(() ->
                                Uni.createFrom()
                                        .item(1)
                                        .emitOn(Infrastructure.getDefaultWorkerPool())
                                        .map(_ -> QuarkusTransaction.isActive())
                                        .await()
                                        .atMost(Duration.ofMinutes(2)));

        assertThat(joined).isFalse();
    }

    @Test
    void missingValuesAreNull() {
        List<Boolean> found =
                Sql.of("SELECT NULL AS id, NULL AS at, NULL AS count")
                        .list(
                                primary,
                                row ->
                                        Columns.idOrNull(row, "id") == null
                                                && Columns.instantOrNull(row, "at") == null
                                                && Columns.integerOrNull(row, "count") == null);

        assertThat(found).containsExactly(true);
    }

    @Test
    void aFailedTransactionLeavesNothing() {
        UUID id = Ids.next();

        assertThatThrownBy(() ->
                        primary.transact(connection -> {
                            Sql.of(ADD, id, "first").update(connection);
                            return Sql.of(ADD, id, "second").update(connection);
                        }))
                .satisfies(e -> assertThat(UniqueKey.violatedBy(e)).contains("PRIMARY"));

        assertThat(title(id)).isEmpty();
        assertThat(Sql.of(TITLE, id).exists(primary)).isFalse();
        primary.transact(connection -> Sql.of(ADD, id, "third").update(connection));
        assertThat(title(id)).containsExactly("third");
        assertThat(Sql.of(TITLE, id).exists(primary)).isTrue();
    }

    private List<String> title(UUID id) {
        return Sql.of(TITLE, id).list(primary, row -> row.getString("title"));
    }

    private record Row(UUID id, Instant at, BigInteger weight) {
        static Row byName(ResultSet row) throws SQLException {
            return new Row(
                    Columns.id(row, "id"), Columns.instant(row, "at"), Columns.number(row, 3));
        }

        static Row byIndex(ResultSet row) throws SQLException {
            return new Row(Columns.id(row, 1), Columns.instant(row, 2), Columns.number(row, 3));
        }
    }
}
