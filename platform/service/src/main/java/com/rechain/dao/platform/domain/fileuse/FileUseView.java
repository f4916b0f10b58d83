package com.rechain.dao.platform.domain.fileuse;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.rechain.dao.platform.storage.sql.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * The answer to a {@link FileUseRequest}: the uploaded files that are still in use.
 *
 * @param used the hashes of the files' keys
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record FileUseView(List<String> used) {
    private static final String USED =
            "SELECT DISTINCT file_hash FROM file_reference WHERE file_hash IN ";

    /** Answers {@code request} from the table {@code file_reference}. Use the primary. */
    public static FileUseView of(Connection connection, FileUseRequest request)
            throws SQLException {
        List<String> keys = request.keys();
        if (keys.isEmpty()) {
            return new FileUseView(List.of());
        }
        return new FileUseView(Sql.of(USED).inList(keys).list(connection, row -> row.getString(1)));
    }
}
