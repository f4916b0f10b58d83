package com.rechain.dao.gateway.request.http;

import com.rechain.dao.gateway.request.http.header.DroppedHeaders;
import com.rechain.dao.platform.request.RequestIds;
import com.rechain.dao.platform.request.TraceContext;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import java.util.List;

/**
 * Writes the headers that a service receives: those of the caller except for {@link
 * DroppedHeaders}, and those that only the gateway may set.
 */
public final class RequestHeaders {
    static final String REQUEST_ID = RequestIds.HEADER;

    private static final CharSequence FORWARDED_FOR =
            HttpHeaders.createOptimized("X-Forwarded-For");
    private static final CharSequence FORWARDED_PROTO =
            HttpHeaders.createOptimized("X-Forwarded-Proto");
    private static final CharSequence FORWARDED_HOST =
            HttpHeaders.createOptimized("X-Forwarded-Host");
    private static final CharSequence DEADLINE = HttpHeaders.createOptimized("Dao-Deadline-Ms");
    private static final CharSequence ID = HttpHeaders.createOptimized(REQUEST_ID);
    private static final CharSequence TRACE = HttpHeaders.createOptimized(TraceContext.HEADER);

    private final TrustedProxies proxies;

    public RequestHeaders(TrustedProxies proxies) {
        this.proxies = proxies;
    }

    /** Marks the call as secure if a trusted proxy reports that the caller used TLS. */
    public void readForwarding(Call call) {
        if ("https".equals(call.request().getHeader(FORWARDED_PROTO)) && isFromProxy(call)) {
            call.markSecure();
        }
    }

    /** Fills {@code to} for {@code call}; the service has {@code remaining} ms left to respond. */
    public void write(Call call, MultiMap to, long remaining) {
        MultiMap from = call.request().headers();
        DroppedHeaders.copyRequest(from, to);
        if (call.isMultiplexed()) {
            joinCookies(from, to);
        }
        writeGatewayHeaders(call, to, remaining);
    }

    // HTTP/2 may split cookies into several fields; HTTP/1.1 allows only one (RFC 9113, 8.2.3).
    private static void joinCookies(MultiMap from, MultiMap to) {
        List<String> cookies = from.getAll(HttpHeaders.COOKIE);
        if (cookies.size() > 1) {
            to.set(HttpHeaders.COOKIE, String.join("; ", cookies));
        }
    }

    /** Writes only the gateway's own headers, for a response that other callers may get as well. */
    public void writeGatewayHeaders(Call call, MultiMap to, long remaining) {
        writeForwarding(call, to);
        to.set(ID, call.requestId());
        to.set(TRACE, call.trace().traceparent());
        to.set(DEADLINE, Long.toString(remaining));
    }

    /** The caller's IP address, taken from {@code X-Forwarded-For} behind a trusted proxy. */
    public String callerIpAddress(Call call) {
        return chainFromCaller(call, isFromProxy(call)).getFirst();
    }

    private List<String> chainFromCaller(Call call, boolean proxied) {
        List<String> before = proxied ? call.request().headers().getAll(FORWARDED_FOR) : List.of();
        return proxies.chainFromCaller(before, call.request().remoteAddress().hostAddress());
    }

    private void writeForwarding(Call call, MultiMap to) {
        MultiMap from = call.request().headers();
        boolean proxied = isFromProxy(call);
        to.set(FORWARDED_FOR, String.join(", ", chainFromCaller(call, proxied)));
        to.set(FORWARDED_PROTO, call.isSecure() ? "https" : "http");
        String host = call.host();
        String proxiedHost = proxied ? from.get(FORWARDED_HOST) : null;
        if (proxiedHost != null || host != null) {
            to.set(FORWARDED_HOST, proxiedHost != null ? proxiedHost : host);
        }
    }

    private boolean isFromProxy(Call call) {
        return proxies.isTrustedProxy(call.request().remoteAddress().hostAddress());
    }
}
