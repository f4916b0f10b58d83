package com.rechain.dao.notification.news.feed;

import java.sql.ResultSet;
import java.sql.SQLException;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A member's role or weight before and after a change. */
@Schema(description = "Roles, or weights as decimal numbers such as 1250.5.")
public record ChangedValue(String before, String after) {
    /** The value in a row of {@code notification}; null if it has none. */
    public static @Nullable ChangedValue read(ResultSet row) throws SQLException {
        String before = row.getString("value_before");
        return before == null ? null : new ChangedValue(before, row.getString("value_after"));
    }
}
