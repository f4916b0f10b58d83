package com.rechain.dao.gateway.request.http.header;

import com.rechain.dao.platform.request.RequestIds;
import io.netty.util.AsciiString;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Decides which header fields the gateway does not pass on. */
public final class DroppedHeaders {
    /** Valid for one connection only: RFC 9110, 7.6.1, and older ones that are still sent. */
    private static final HeaderNameSet HOP_BY_HOP =
            HeaderNameSet.of(
                    "Connection",
                    "Keep-Alive",
                    "Proxy-Authenticate",
                    "Proxy-Authorization",
                    "Proxy-Connection",
                    "TE",
                    "Trailer",
                    "Transfer-Encoding",
                    "Upgrade",
                    "HTTP2-Settings");

    /**
     * Headers that the gateway sets itself, or that could make a service handle a different request
     * than the one that was checked.
     */
    private static final HeaderNameSet RESERVED =
            HeaderNameSet.of(
                    "Host",
                    "Content-Length",
                    "Expect",
                    "Forwarded",
                    "Via",
                    "X-Request-Id",
                    "traceparent",
                    "Dao-Deadline-Ms",
                    "X-Real-IP",
                    "X-Client-IP",
                    "X-Cluster-Client-IP",
                    "True-Client-IP",
                    "CF-Connecting-IP",
                    "X-Rewrite-URL",
                    "X-HTTP-Method",
                    "X-HTTP-Method-Override",
                    "X-Method-Override");

    private static final List<String> RESERVED_PREFIXES =
            List.of("X-Forwarded-", "X-User-", "X-Original-", "X-Envoy-", "Dao-Internal-");

    /** Response headers that reveal internals; {@code Cache-Tag} is for the micro-cache. */
    private static final HeaderNameSet REVEALING =
            HeaderNameSet.of("Server", "X-Powered-By", "Via", "Cache-Tag", RequestIds.HEADER);

    private DroppedHeaders() {}

    /** Copies the headers of a caller's request, without the dropped ones. */
    public static void copyRequest(MultiMap from, MultiMap to) {
        copyExcept(DroppedHeaders::isDroppedFromRequests, from, to);
    }

    /** Copies the headers of a service's response, without the dropped ones. */
    public static void copyResponse(MultiMap from, MultiMap to) {
        copyExcept(DroppedHeaders::isDroppedFromResponses, from, to);
    }

    public static boolean isDroppedFromRequests(CharSequence name) {
        // Some servers treat an underscore as a hyphen.
        CharSequence plain =
                AsciiString.indexOf(name, '_', 0) < 0 ? name : name.toString().replace('_', '-');
        return HOP_BY_HOP.contains(plain) || RESERVED.contains(plain) || hasReservedPrefix(plain);
    }

    public static boolean isDroppedFromResponses(CharSequence name) {
        return HOP_BY_HOP.contains(name)
                || REVEALING.contains(name)
                || startsWith(name, "Dao-Internal-");
    }

    /** Further headers that are valid for one connection only, as {@code Connection} lists them. */
    public static Set<String> namedByConnection(MultiMap headers) {
        String first = headers.get(HttpHeaders.CONNECTION);
        if (first == null
                || first.equalsIgnoreCase("keep-alive")
                || first.equalsIgnoreCase("close")) {
            return Set.of();
        }
        Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        for (String value : headers.getAll(HttpHeaders.CONNECTION)) {
            for (String name : value.split(",")) {
                names.add(name.trim());
            }
        }
        return names;
    }

    private static boolean hasReservedPrefix(CharSequence name) {
        for (int i = 0; i < RESERVED_PREFIXES.size(); i++) {
            if (startsWith(name, RESERVED_PREFIXES.get(i))) {
                return true;
            }
        }
        return false;
    }

    private static boolean startsWith(CharSequence name, String prefix) {
        return name.length() > prefix.length()
                && AsciiString.regionMatches(name, true, 0, prefix, 0, prefix.length());
    }

    private static void copyExcept(Predicate<CharSequence> isDropped, MultiMap from, MultiMap to) {
        Set<String> connectionOnly = namedByConnection(from);
        HeaderFields.each(
                from,
                (name, value) -> {
                    if (!isDropped.test(name)
                            && (connectionOnly.isEmpty()
                                    || !connectionOnly.contains(name.toString()))) {
                        to.add(name, value);
                    }
                });
    }
}
