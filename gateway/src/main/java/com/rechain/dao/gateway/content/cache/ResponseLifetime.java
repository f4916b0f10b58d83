package com.rechain.dao.gateway.content.cache;

import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How long a response may be used: as its headers say (RFC 9111, 3 and 4.2; RFC 5861), but no
 * longer than the configuration allows. All times are in milliseconds since the response was
 * created.
 *
 * @param age its age when it arrived
 * @param fresh until when it is fresh
 * @param stale until when it may be sent while a new one is fetched
 * @param onError until when it may be sent instead of an error
 */
record ResponseLifetime(long age, long fresh, long stale, long onError) {
    private static final int MILLIS_PER_SECOND = 1_000;
    private static final Duration LONGEST_IMMUTABLE = Duration.ofDays(365);
    private static final Set<String> ALLOWED_VARY_HEADERS =
            Set.of("accept-encoding", "authorization", "freshness-token", "cookie", "origin");

    private static final Set<String> UNCACHEABLE_DIRECTIVES =
            Set.of("private", "no-store", "no-cache");

    /** The lifetime of a response; null if it must not be stored. */
    static @Nullable ResponseLifetime of(int status, MultiMap headers, CacheConfig config) {
        boolean notFound = status == 404 || status == 410;
        if (status != 200 && !notFound
                || headers.contains(HttpHeaders.SET_COOKIE)
                || !variesOnlyByKey(headers.getAll(HttpHeaders.VARY))) {
            return null;
        }
        return read(headers, notFound, config);
    }

    /** The age at which the response can no longer be used at all. */
    long maxUsableAge() {
        return Math.max(fresh, Math.max(stale, onError));
    }

    private static @Nullable ResponseLifetime read(
            MultiMap headers, boolean notFound, CacheConfig config) {
        Directives directives = Directives.of(headers.getAll(HttpHeaders.CACHE_CONTROL));
        if (!directives.isPublic || directives.forbidden) {
            return null;
        }
        Duration maxForContent = directives.immutable ? LONGEST_IMMUTABLE : config.longestFresh();
        Duration longest = notFound ? config.longestNegative() : maxForContent;
        long fresh =
                millis(
                        directives.sharedMaxAge >= 0 ? directives.sharedMaxAge : directives.maxAge,
                        longest);
        boolean neverStale = notFound || directives.mustRevalidate;
        long stale =
                neverStale
                        ? fresh
                        : fresh + millis(directives.whileRevalidate, config.longestStale());
        long onError =
                neverStale ? fresh : fresh + millis(directives.ifError, config.longestOnError());
        long age = seconds(headers.get(HttpHeaders.AGE)) * MILLIS_PER_SECOND;
        ResponseLifetime freshness = new ResponseLifetime(Math.max(0, age), fresh, stale, onError);
        return freshness.maxUsableAge() > freshness.age ? freshness : null;
    }

    private static long millis(long seconds, Duration max) {
        return Math.min(Math.max(0, seconds) * MILLIS_PER_SECOND, max.toMillis());
    }

    private static boolean variesOnlyByKey(List<String> fields) {
        for (String field : fields) {
            for (String name : field.split(",", -1)) {
                String plain = name.trim().toLowerCase(Locale.ROOT);
                if (!plain.isEmpty() && !ALLOWED_VARY_HEADERS.contains(plain)) {
                    return false;
                }
            }
        }
        return true;
    }

    /** A number of seconds from a header; -1 if it is missing or invalid. At most 68 years. */
    private static long seconds(@Nullable String text) {
        if (text == null || text.isEmpty()) {
            return -1;
        }
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < '0' || text.charAt(i) > '9') {
                return -1;
            }
        }
        return text.length() > 9 ? Integer.MAX_VALUE : Long.parseLong(text);
    }

    /** The relevant directives of {@code Cache-Control}; if one is repeated, the first counts. */
    private static final class Directives {
        private boolean isPublic;
        private boolean immutable;
        private boolean forbidden;
        private boolean mustRevalidate;
        private long sharedMaxAge = -1;
        private long maxAge = -1;
        private long whileRevalidate = -1;
        private long ifError = -1;

        static Directives of(List<String> fields) {
            Directives directives = new Directives();
            for (String field : fields) {
                for (String directive : field.split(",", -1)) {
                    directives.read(directive.trim());
                }
            }
            return directives;
        }

        private void read(String directive) {
            int equals = directive.indexOf('=');
            String name = equals < 0 ? directive : directive.substring(0, equals);
            String value = equals < 0 ? null : directive.substring(equals + 1).replace("\"", "");
            switch (name.trim().toLowerCase(Locale.ROOT)) {
                case "public" -> isPublic = true;
                case "immutable" -> immutable = true;
                case "must-revalidate", "proxy-revalidate" -> mustRevalidate = true;
                case "s-maxage" -> {
                    sharedMaxAge = first(sharedMaxAge, value);
                    // For a shared cache it implies proxy-revalidate (RFC 9111, 5.2.2.10).
                    mustRevalidate = true;
                }
                case "max-age" -> maxAge = first(maxAge, value);
                case "stale-while-revalidate" -> whileRevalidate = first(whileRevalidate, value);
                case "stale-if-error" -> ifError = first(ifError, value);
                case String other -> forbidden |= UNCACHEABLE_DIRECTIVES.contains(other);
            }
        }

        private static long first(long known, @Nullable String value) {
            return known >= 0 ? known : Math.max(0, seconds(value));
        }
    }
}
