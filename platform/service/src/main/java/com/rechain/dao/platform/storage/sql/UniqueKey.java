package com.rechain.dao.platform.storage.sql;

import com.rechain.dao.platform.runtime.failure.Causes;
import java.sql.SQLException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds which unique key an insert violated. Rely on the key and not on a query before the insert:
 * another transaction could insert the same row in between.
 */
public final class UniqueKey {
    private static final int DUPLICATE_ENTRY = 1062;

    // MySQL writes 'table.key', MariaDB 'key'.
    private static final Pattern NAME = Pattern.compile("for key '(?:[^'.]+\\.)?([^']+)'");

    private UniqueKey() {}

    /** The name of the unique key that caused {@code failure}; empty if it has another cause. */
    public static Optional<String> violatedBy(@Nullable Throwable failure) {
        for (Throwable cause : Causes.of(failure)) {
            if (cause instanceof SQLException e && e.getErrorCode() == DUPLICATE_ENTRY) {
                return nameIn(String.valueOf(e.getMessage()));
            }
        }
        return Optional.empty();
    }

    private static Optional<String> nameIn(String message) {
        Matcher matcher = NAME.matcher(message);
        Optional<String> last = Optional.empty();
        while (matcher.find()) {
            // The last match counts: the duplicate value comes before it, and may look like one.
            last = Optional.of(matcher.group(1));
        }
        return last;
    }
}
