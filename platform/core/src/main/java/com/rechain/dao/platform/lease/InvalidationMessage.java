package com.rechain.dao.platform.lease;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Notifies other processes through Redis that the cached entries with a tag are invalid. Its text
 * is the version and the tag, separated by a space.
 *
 * @param version when the change was made, in microseconds on the primary's clock
 */
public record InvalidationMessage(long version, String tag) {
    private static final Pattern VERSION = Pattern.compile("\\d{1,18}");

    public String write() {
        return version + " " + tag;
    }

    public static Optional<InvalidationMessage> read(String message) {
        String[] parts = message.split(" ", 2);
        if (parts.length != 2 || !VERSION.matcher(parts[0]).matches()) {
            return Optional.empty();
        }
        return Optional.of(new InvalidationMessage(Long.parseLong(parts[0]), parts[1]));
    }
}
