package com.rechain.dao.backup.database;

import com.rechain.dao.backup.BackupException;
import com.rechain.dao.services.Schema;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Properties;

/**
 * The JDBC URL and account for the schema of a service.
 *
 * @param url the JDBC URL of the primary, the same as in the service's configuration
 * @param username the account that owns the schema
 */
public record SchemaAccess(Schema schema, String url, String username, String password) {

    Connection connect() throws SQLException {
        Properties properties = new Properties();
        properties.setProperty("user", username);
        properties.setProperty("password", password);
        properties.setProperty("connectTimeout", "10000");
        properties.setProperty("allowPublicKeyRetrieval", "true");
        // Rows are read as the server writes them: numbers as text, and all text in UTF-8.
        properties.setProperty("characterEncoding", "UTF-8");
        properties.setProperty("characterSetResults", "UTF-8");
        properties.setProperty("tinyInt1isBit", "false");
        // Schemas are processed one at a time, so a connection may be idle for hours.
        properties.setProperty(
                "sessionVariables",
                "wait_timeout=604800,net_write_timeout=3600,time_zone='+00:00'");
        Connection connection = new com.mysql.cj.jdbc.Driver().connect(url, properties);
        if (connection == null) {
            throw new BackupException(
                    "The address of schema %s does not begin with jdbc:mysql://: %s"
                            .formatted(schema.schemaName(), url));
        }
        return connection;
    }

    @Override
    public String toString() {
        return "SchemaAccess[" + schema + ", " + url + "]";
    }

    /** The schema that a backup calls {@code name}. */
    public static Schema schemaNamed(String name) {
        try {
            return Schema.named(name);
        } catch (IllegalArgumentException e) {
            throw new BackupException(
                    "This version of REChain DAO has no schema %s. Use the version that made the backup."
                            .formatted(name),
                    e);
        }
    }
}
