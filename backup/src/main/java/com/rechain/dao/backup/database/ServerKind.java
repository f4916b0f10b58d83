package com.rechain.dao.backup.database;

import java.sql.Connection;
import java.sql.SQLException;

/** Detects MySQL or MariaDB, because neither reads all table definitions of the other. */
final class ServerKind {
    private ServerKind() {}

    static String of(Connection connection) throws SQLException {
        boolean mariaDb = connection.getMetaData().getDatabaseProductVersion().contains("MariaDB");
        return mariaDb ? "MariaDB" : "MySQL";
    }
}
