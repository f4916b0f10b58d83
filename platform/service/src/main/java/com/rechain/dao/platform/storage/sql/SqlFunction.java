package com.rechain.dao.platform.storage.sql;

import java.sql.SQLException;

/**
 * A function that may throw a {@link SQLException}, such as one on a connection or a result set.
 */
@FunctionalInterface
public interface SqlFunction<A, R> {
    R apply(A argument) throws SQLException;
}
