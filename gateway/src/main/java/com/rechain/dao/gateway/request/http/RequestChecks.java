package com.rechain.dao.gateway.request.http;

import com.rechain.dao.gateway.GatewayProblem;
import com.rechain.dao.gateway.request.route.PathRules;
import com.rechain.dao.gateway.request.route.PublicRoutes;
import com.rechain.dao.gateway.request.route.Route;
import com.rechain.dao.platform.problem.Problem;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks each request before it is forwarded: framing, method, headers, path and size. A request
 * that two parsers could frame differently also closes the connection, so that the rest of its
 * bytes cannot be read as another request.
 */
public final class RequestChecks {
    private static final CharSequence ALLOW = HttpHeaders.createOptimized("Allow");

    private final LimitsConfig limits;

    public RequestChecks(LimitsConfig limits) {
        this.limits = limits;
    }

    /** Why {@code call} is refused; null if it is fine. */
    public @Nullable Problem refusal(Call call) {
        HttpServerRequest request = call.request();
        Problem framing = call.isMultiplexed() ? authority(call) : framing(request);
        if (framing != null) {
            call.closeAfterResponse();
            return framing;
        }
        if (!PublicRoutes.METHODS.contains(request.method())) {
            return notAllowed(call, PublicRoutes.METHODS);
        }
        if (count(request.headers()) > limits.headerCount()) {
            return GatewayProblem.HEADERS_TOO_LARGE.with(
                    "The request has more than " + limits.headerCount() + " header fields.");
        }
        String reason = PathRules.reasonToRefuse(request.uri());
        return reason == null ? null : GatewayProblem.AMBIGUOUS_PATH.with(reason);
    }

    /** Why {@code call} is refused on {@code route}; null if it is fine. */
    public @Nullable Problem refusal(Call call, Route route) {
        HttpServerRequest request = call.request();
        if (!route.methods().contains(request.method())) {
            return notAllowed(call, route.methods());
        }
        String length = request.getHeader(HttpHeaders.CONTENT_LENGTH);
        if (length != null && exceeds(length, limits.bodyBytes(route.traffic()))) {
            return tooLarge(route);
        }
        String expectation = request.getHeader(HttpHeaders.EXPECT);
        if (expectation != null && !expectation.equalsIgnoreCase("100-continue")) {
            return GatewayProblem.EXPECTATION_FAILED.with(
                    "`Expect`: only 100-continue is supported.");
        }
        return null;
    }

    public Problem tooLarge(Route route) {
        return GatewayProblem.PAYLOAD_TOO_LARGE.with(
                "The body may have at most %d bytes.".formatted(limits.bodyBytes(route.traffic())));
    }

    /** The largest body that {@code route} allows, in bytes. */
    public long largestBody(Route route) {
        return limits.bodyBytes(route.traffic());
    }

    /** Sets the {@code Allow} header and returns the 405 problem. */
    public static Problem notAllowed(Call call, Set<HttpMethod> allowed) {
        List<String> names = allowed.stream().map(HttpMethod::name).sorted().toList();
        String supported = String.join(", ", names);
        call.response().putHeader(ALLOW, supported);
        return GatewayProblem.METHOD_NOT_ALLOWED.with("Supported methods: " + supported + ".");
    }

    /** Checks the host, the only check HTTP/2 needs because it does its own framing. */
    private static @Nullable Problem authority(Call call) {
        String host = call.host();
        return host == null || !isHost(host)
                ? malformed("`Host`: name one host, with or without a port.")
                : null;
    }

    private static @Nullable Problem framing(HttpServerRequest request) {
        HttpVersion version = request.version();
        if (version == null) {
            return GatewayProblem.HTTP_VERSION_NOT_SUPPORTED.with("Use HTTP/1.1.");
        }
        MultiMap headers = request.headers();
        List<String> encodings = headers.getAll(HttpHeaders.TRANSFER_ENCODING);
        if (!encodings.isEmpty() && !isPlainChunked(encodings)) {
            return malformed("`Transfer-Encoding`: only chunked is supported.");
        }
        if (!encodings.isEmpty() && headers.contains(HttpHeaders.CONTENT_LENGTH)) {
            return malformed("Send either Transfer-Encoding or Content-Length, not both.");
        }
        if (headers.getAll(HttpHeaders.CONTENT_LENGTH).size() > 1) {
            return malformed("`Content-Length`: send it only once.");
        }
        if (headers.contains("")) {
            return malformed("A header field has no name.");
        }
        return hostRefusal(headers.getAll(HttpHeaders.HOST), version);
    }

    private static @Nullable Problem hostRefusal(List<String> hosts, HttpVersion version) {
        if (hosts.isEmpty()) {
            return version == HttpVersion.HTTP_1_1 ? malformed("`Host`: missing.") : null;
        }
        if (hosts.size() > 1 || !isHost(hosts.getFirst())) {
            return malformed("`Host`: name one host, with or without a port.");
        }
        return null;
    }

    private static boolean isPlainChunked(List<String> encodings) {
        return encodings.size() == 1 && encodings.getFirst().equalsIgnoreCase("chunked");
    }

    private static boolean isHost(String host) {
        for (int i = 0; i < host.length(); i++) {
            char c = host.charAt(i);
            boolean letterOrDigit =
                    c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9';
            if (!letterOrDigit && ".-_:[]".indexOf(c) < 0) {
                return false;
            }
        }
        return !host.isEmpty() && host.length() <= 255;
    }

    private static int count(MultiMap headers) {
        int count = 0;
        for (var _ : headers) {
            count++;
        }
        return count;
    }

    private static boolean exceeds(String length, long limit) {
        // The decoder has checked that these are digits. A number with more than 18 would overflow.
        return length.length() > 18 || Long.parseLong(length) > limit;
    }

    private static Problem malformed(String detail) {
        return GatewayProblem.MALFORMED_REQUEST.with(detail);
    }
}
