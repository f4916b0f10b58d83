package com.rechain.dao.perf.load;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A request of a load. Its encoded bytes are cached, so a plan that returns the same instance
 * repeatedly costs the generator almost nothing.
 */
public final class PlannedRequest {
    /** A request that accepts this type opens a stream. */
    public static final String EVENTS = "text/event-stream";

    private final String method;
    private final String path;
    private final Map<String, String> headers;
    private final byte @Nullable [] body;
    private final String kind;
    private final @Nullable Consumer<Response> listener;
    private byte @Nullable [] bytes;

    public PlannedRequest(
            String method, String path, Map<String, String> headers, @Nullable String body) {
        this(method, path, headers, body == null ? null : body.getBytes(UTF_8), "", null);
    }

    private PlannedRequest(
            String method,
            String path,
            Map<String, String> headers,
            byte @Nullable [] body,
            String kind,
            @Nullable Consumer<Response> listener) {
        this.method = method;
        this.path = path;
        this.headers = Map.copyOf(headers);
        this.body = body;
        this.kind = kind;
        this.listener = listener;
    }

    public static PlannedRequest get(String path) {
        return new PlannedRequest("GET", path, Map.of(), null);
    }

    public static PlannedRequest get(String path, String accessToken) {
        return new PlannedRequest(
                "GET", path, Map.of("Authorization", "Bearer " + accessToken), null);
    }

    public static PlannedRequest put(String path, String accessToken, String json) {
        return new PlannedRequest("PUT", path, bearer(accessToken), json);
    }

    public static PlannedRequest post(String path, String accessToken, String json) {
        return new PlannedRequest("POST", path, bearer(accessToken), json);
    }

    public static PlannedRequest post(String path, String json) {
        return new PlannedRequest("POST", path, Map.of("Content-Type", "application/json"), json);
    }

    public static PlannedRequest upload(
            String path, String accessToken, String contentType, byte[] file) {
        Map<String, String> headers =
                Map.of("Authorization", "Bearer " + accessToken, "Content-Type", contentType);
        return new PlannedRequest("POST", path, headers, file, "", null);
    }

    /** The same request, counted and timed under this kind. */
    public PlannedRequest ofKind(String name) {
        return new PlannedRequest(method, path, headers, body, name, listener);
    }

    /** The same request, with a listener for its response. */
    public PlannedRequest andThen(Consumer<Response> listener) {
        return new PlannedRequest(method, path, headers, body, kind, listener);
    }

    boolean isStream() {
        return EVENTS.equals(headers.get("Accept"));
    }

    String kind() {
        return kind;
    }

    @Nullable Consumer<Response> listener() {
        return listener;
    }

    /** The encoded request. The result is cached, so a request can be sent to one host only. */
    byte[] bytes(String host) {
        byte[] encoded = bytes;
        if (encoded == null) {
            encoded = encode(host);
            bytes = encoded;
        }
        return encoded;
    }

    private byte[] encode(String host) {
        StringBuilder head = new StringBuilder(256);
        head.append(method).append(' ').append(path).append(" HTTP/1.1\r\nHost: ").append(host);
        headers.forEach(
                (name, value) -> head.append("\r\n").append(name).append(": ").append(value));
        byte[] content = body == null ? new byte[0] : body;
        if (body != null) {
            head.append("\r\nContent-Length: ").append(content.length);
        }
        byte[] start = head.append("\r\n\r\n").toString().getBytes(ISO_8859_1);
        byte[] all = Arrays.copyOf(start, start.length + content.length);
        System.arraycopy(content, 0, all, start.length, content.length);
        return all;
    }

    private static Map<String, String> bearer(String accessToken) {
        return Map.of("Authorization", "Bearer " + accessToken, "Content-Type", "application/json");
    }
}
