package com.rechain.dao.platform.http;

import io.quarkus.logging.LoggingFilter;
import java.util.Arrays;
import java.util.logging.Filter;
import java.util.logging.LogRecord;
import java.util.regex.Pattern;

/**
 * Masks secrets in the paths that log messages contain, because anyone who knows such a path can
 * use it. Our own messages have no paths, but Quarkus logs the path of a request that has failed
 * unexpectedly.
 */
@LoggingFilter(name = "secret-paths")
public final class SecretPathFilter implements Filter {
    private static final Pattern SECRET =
            Pattern.compile("(/(?:links|unsubscribe|invitation-links|calendar)/)[^/?#\\s\"'<>]+");

    @Override
    public boolean isLoggable(LogRecord record) {
        String message = record.getMessage();
        if (message != null) {
            String masked = masked(message);
            // Setting a message resets how its parameters are formatted.
            if (!masked.equals(message)) {
                record.setMessage(masked);
            }
        }
        Object[] parameters = record.getParameters();
        if (parameters != null) {
            record.setParameters(
                    Arrays.stream(parameters)
                            .map(value -> value instanceof String text ? masked(text) : value)
                            .toArray());
        }
        return true;
    }

    private static String masked(String text) {
        return text.indexOf('/') < 0 ? text : SECRET.matcher(text).replaceAll("$1***");
    }
}
