package com.rechain.dao.devstack.backing;

import com.rechain.dao.devstack.launch.LaunchException;
import com.rechain.dao.services.Schema;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Properties;

/** A MySQL-compatible server and its administrator's account. */
public record Database(BackingServer server, DatabaseAccount admin) {
    // The loopback interface needs no TLS. MySQL then encrypts the password with the server's
    // public key.
    private static final String URL =
            "jdbc:mysql://%s/%s?sslMode=DISABLED&allowPublicKeyRetrieval=true&connectTimeout=2000&socketTimeout=20000";

    /** The JDBC URL for services, without credentials. */
    public String jdbcUrl(Schema schema) {
        return "jdbc:mysql://%s/%s?sslMode=DISABLED&allowPublicKeyRetrieval=true"
                .formatted(server.address(), schema.schemaName());
    }

    /** Connects as the administrator, without a schema. */
    public Connection connect() throws SQLException {
        return connect(admin, "");
    }

    public Connection connect(DatabaseAccount account, String schemaName) throws SQLException {
        Properties login = new Properties();
        login.setProperty("user", account.name());
        login.setProperty("password", account.password());
        // Calls the driver directly, because DriverManager hides it from most class loaders of a
        // test.
        Connection connection =
                new com.mysql.cj.jdbc.Driver()
                        .connect(URL.formatted(server.address(), schemaName), login);
        if (connection == null) {
            throw new LaunchException("The MySQL driver does not accept its own address.");
        }
        return connection;
    }

    /** Runs statements as the administrator. {@code purpose} follows "Failed to" in the error. */
    public void execute(String purpose, String... statements) {
        try (Connection connection = connect();
                Statement sql = connection.createStatement()) {
            for (String statement : statements) {
                sql.execute(statement);
            }
        } catch (SQLException e) {
            throw new LaunchException(
                    "Failed to %s on %s: %s".formatted(purpose, server.name(), e.getMessage()), e);
        }
    }

    /** Whether the account can log in. */
    public boolean accepts(DatabaseAccount account, String schemaName) {
        try (Connection connection = connect(account, schemaName)) {
            return connection.isValid(1);
        } catch (SQLException _) {
            return false;
        }
    }

    /** Whether the server is up: the administrator can log in. */
    public boolean answers() {
        return accepts(admin, "");
    }
}
