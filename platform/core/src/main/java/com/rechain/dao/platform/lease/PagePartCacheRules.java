package com.rechain.dao.platform.lease;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The caching rules that a service attaches to a response, for the gateway, which caches responses
 * as parts of the web app's pages.
 *
 * @param readers {@link #ANYONE}, {@link #CALLER}, or the id of the space whose members may read it
 * @param millis how long it is valid, unless one of its tags is invalidated
 * @param mayLag whether it may be served for one second even after an invalidation
 */
public record PagePartCacheRules(String readers, long millis, boolean mayLag, List<String> tags) {
    /** The header that marks a request for a part, and a response that may be cached. */
    public static final String HEADER = "Dao-Internal-Part";

    public static final String ANYONE = "anyone";
    public static final String CALLER = "caller";

    public PagePartCacheRules {
        tags = List.copyOf(tags);
    }

    public String write() {
        return readers + " " + millis + " " + mayLag + " " + String.join(",", tags);
    }

    /** Empty if there is no header, or one that this version does not understand. */
    public static Optional<PagePartCacheRules> read(@Nullable String header) {
        String[] words = header == null ? new String[0] : header.strip().split(" ", -1);
        if (words.length < 3 || words.length > 4 || !words[1].matches("\\d{1,12}")) {
            return Optional.empty();
        }
        return Optional.of(
                new PagePartCacheRules(
                        words[0],
                        Long.parseLong(words[1]),
                        Boolean.parseBoolean(words[2]),
                        words.length == 3 ? List.of() : List.of(words[3].split(",", -1))));
    }
}
