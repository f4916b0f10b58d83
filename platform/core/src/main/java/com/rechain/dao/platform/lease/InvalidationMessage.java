package com.rechain.dao.platform.lease;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Tells other processes through Redis that a change has made the cached entries with a tag invalid.
 * It is written as version and tag, separated by a space.
 *
 * @param version when the change was made, in microseconds on the primary's clock
 */
public record InvalidationMessage(long version, String tag) {
    private static final Pattern VERSION = Pattern.compile("\\d{1,18}");

    /** The message as text, which {@link #read} parses. */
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
