package com.rechain.dao.platform.domain.personaldata;

import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.platform.storage.sql.SqlFunction;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads a list page by page, so that a long one needs no more memory than a short one. */
@FunctionalInterface
public interface PageQuery<T> {
    /**
     * The rows after {@code last}, or the first ones if it is null. An empty page ends the list.
     * Keep pages small if the rows have long texts.
     */
    List<T> after(Connection connection, @Nullable T last) throws SQLException;

    /**
     * Reads rows that are sorted by id.
     *
     * @param sql has two parameters: the owner of the rows, and the id after which a page begins
     */
    static <T> PageQuery<T> byId(
            String sql, UUID ownerId, Function<T, UUID> id, SqlFunction<ResultSet, T> reader) {
        return (connection, last) ->
                Sql.of(sql, ownerId, last == null ? Ids.BEFORE_ALL : id.apply(last))
                        .list(connection, reader);
    }
}
