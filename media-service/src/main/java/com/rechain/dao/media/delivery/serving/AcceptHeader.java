package com.rechain.dao.media.delivery.serving;

import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the header {@code Accept} of requests for pictures. */
final class AcceptHeader {
    private static final Pattern REFUSED = Pattern.compile(".*;\\s*q=0(\\.0*)?\\s*(;.*)?");

    private AcceptHeader() {}

    /**
     * Whether the header lists WebP explicitly. {@code image/*} does not count, because clients
     * without WebP support send it too.
     */
    static boolean includeWebp(String accept) {
        return Stream.of(accept.toLowerCase(Locale.ROOT).split(",", -1))
                .map(String::strip)
                .anyMatch(type ->
                        type.split(";", 2)[0].strip().equals("image/webp")
                                && !REFUSED.matcher(type).matches());
    }
}
