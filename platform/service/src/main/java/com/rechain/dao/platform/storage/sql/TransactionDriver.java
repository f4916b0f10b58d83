package com.rechain.dao.platform.storage.sql;

import com.mysql.cj.jdbc.NonRegisteringDriver;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.Objects;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * MySQL's driver, changed to begin transactions with {@code START TRANSACTION}. The original
 * switches autocommit off before each transaction and on after it, which takes one more round trip.
 *
 * <p>After a commit or a rollback the connection is in autocommit mode again.
 */
public final class TransactionDriver extends NonRegisteringDriver {
    public TransactionDriver() throws SQLException {}

    @Override
    public @Nullable Connection connect(String url, Properties properties) throws SQLException {
        Connection connection = super.connect(url, properties);
        return connection == null
                ? null
                : (Connection)
                        Proxy.newProxyInstance(
                                Connection.class.getClassLoader(),
                                new Class<?>[] {Connection.class},
                                new Transactions(connection));
    }

    private static final class Transactions implements InvocationHandler {
        private final Connection connection;
        private volatile boolean open;

        Transactions(Connection connection) {
            this.connection = connection;
        }

        @Override
        public @Nullable Object invoke(Object proxy, Method method, Object[] arguments)
                throws Throwable {
            switch (method.getName()) {
                case "getAutoCommit" -> {
                    return !open;
                }
                case "equals" -> {
                    return proxy == arguments[0];
                }
                case "setAutoCommit" -> setOpen(!(boolean) arguments[0]);
                case "commit" -> commit();
                case "rollback" -> rollBack(arguments);
                default -> {
                    return forward(method, arguments);
                }
            }
            return null;
        }

        private void setOpen(boolean wanted) throws SQLException {
            if (wanted != open) {
                send(wanted ? "START TRANSACTION" : "COMMIT");
                open = wanted;
            }
        }

        private void commit() throws SQLException {
            if (!open) {
                throw new SQLException("There is no transaction to commit");
            }
            setOpen(false);
        }

        private void rollBack(Object @Nullable [] savepoint) throws SQLException {
            if (savepoint != null) {
                connection.rollback((Savepoint) savepoint[0]);
            } else if (open) {
                send("ROLLBACK");
                open = false;
            }
        }

        private void send(String sql) throws SQLException {
            try (Statement statement = connection.createStatement()) {
                statement.setEscapeProcessing(false);
                statement.execute(sql);
            }
        }

        private @Nullable Object forward(Method method, Object[] arguments) throws Throwable {
            try {
                return method.invoke(connection, arguments);
            } catch (InvocationTargetException e) {
                throw Objects.requireNonNullElse(e.getCause(), e);
            }
        }
    }
}
