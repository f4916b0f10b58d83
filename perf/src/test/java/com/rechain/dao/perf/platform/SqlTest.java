package com.rechain.dao.perf.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class SqlTest {
    private final List<String> calls = new ArrayList<>();

    @Test
    void idsAreBoundAsBytesAndABorrowedConnectionStaysOpen() {
        Sql.on(recording(Connection.class))
                .forEachRowIn("id IN %s", List.of(new UUID(1, 2), new UUID(0, 0)), _ -> {});

        assertThat(calls)
                .startsWith(
                        "Connection.prepareStatement[id IN (?,?)]",
                        "PreparedStatement.setObject[1, [0, 0, 0, 0, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, 2]]")
                .endsWith("ResultSet.close", "PreparedStatement.close");
    }

    @Test
    void anOwnConnectionIsClosed() {
        assertThat(Sql.opening(() -> recording(Connection.class)).queryLong("SELECT 1")).isZero();
        assertThat(calls).endsWith("Connection.close");
    }

    /** A JDBC object without rows, which notes its calls. */
    private <T> T recording(Class<T> type) {
        InvocationHandler handler =
                (_, method, values) -> {
                    calls.add(
                            type.getSimpleName()
                                    + "."
                                    + method.getName()
                                    + (values == null ? "" : Arrays.deepToString(values)));
                    return method.getReturnType().isInterface()
                            ? recording(method.getReturnType())
                            : false;
                };
        return type.cast(
                Proxy.newProxyInstance(
                        getClass().getClassLoader(), new Class<?>[] {type}, handler));
    }
}
