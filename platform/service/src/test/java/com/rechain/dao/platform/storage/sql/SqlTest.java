package com.rechain.dao.platform.storage.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SqlTest {
    private static final UUID ID = new UUID(1, 2);

    private final List<@Nullable Object> sent = new ArrayList<>();

    @Test
    void parametersAreSentAsTheColumnsStoreThem() throws SQLException {
        Sql.of("UPDATE t SET a = ?, b = ?, c = ?, d = ?, e = ?, f = ?")
                .with(ID, Instant.parse("2026-12-24T17:00:00.123456Z"))
                .with(BigInteger.TEN)
                .with(TimeUnit.DAYS, null, "text")
                .update(connection());

        assertThat(sent)
                .containsExactly(
                        "UPDATE t SET a = ?, b = ?, c = ?, d = ?, e = ?, f = ?",
                        new byte[] {0, 0, 0, 0, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, 2},
                        LocalDateTime.parse("2026-12-24T17:00:00.123456"),
                        BigDecimal.TEN,
                        "DAYS",
                        null,
                        "text");
    }

    @Test
    void conditionsAreJoinedAndPartsBringTheirParameters() throws SQLException {
        Sql page = Sql.of("SELECT id FROM t").where("a = ?", 1).where("b < ? OR b > ?", 2, 3);

        Sql.of("DELETE FROM u")
                .where("kind = ?", "x")
                .add(" AND id IN (")
                .add(page)
                .add(") LIMIT ?", 4)
                .update(connection());

        assertThat(sent)
                .containsExactly(
                        "DELETE FROM u WHERE kind = ? AND id IN (SELECT id FROM t WHERE a = ? AND b < ? OR b > ?) LIMIT ?",
                        "x",
                        1,
                        2,
                        3,
                        4);
    }

    @Test
    void valuesOfAListFollowThoseOfTheText() throws SQLException {
        Sql.of("DELETE FROM t WHERE a = ? AND b IN ", 1)
                .inList(List.of(2, 3))
                .add(" AND c IN ")
                .inList(new String[] {"x"})
                .update(connection());

        assertThat(sent)
                .containsExactly(
                        "DELETE FROM t WHERE a = ? AND b IN (?, ?) AND c IN (?)", 1, 2, 3, "x");
    }

    @Test
    void listsHaveAsManyMarksAsValues() {
        assertThat(Sql.marks(1)).isEqualTo("(?)");
        assertThat(Sql.marks(3)).isEqualTo("(?, ?, ?)");
        assertThatThrownBy(() -> Sql.marks(0)).isInstanceOf(IllegalArgumentException.class);
    }

    /** Records the statement and its parameters. */
    private Connection connection() {
        PreparedStatement statement =
                proxy(
                        PreparedStatement.class,
                        (name, arguments) -> {
                            if (name.equals("setObject")) {
                                sent.add(arguments[1]);
                            }
                            return name.equals("executeUpdate") ? 1 : null;
                        });
        return proxy(
                Connection.class,
                (_, arguments) -> {
                    sent.add(arguments[0]);
                    return statement;
                });
    }

    private interface Calls {
        @Nullable Object answer(String method, @Nullable Object... arguments);
    }

    private static <T> T proxy(Class<T> type, Calls calls) {
        return type.cast(
                Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (_, method, arguments) -> calls.answer(method.getName(), arguments)));
    }
}
