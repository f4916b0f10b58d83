package com.rechain.dao.devstack.client;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** An HTTP client for the API, with fixed headers. Immutable and thread-safe. */
public final class ApiClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
    private static final Set<Integer> RETRYABLE_STATUSES = Set.of(429, 502, 503, 504);
    private static final int PRECONDITION_FAILED = 412;
    private static final String IDEMPOTENCY_KEY = "Idempotency-Key";
    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpClient http;
    private final URI gateway;
    private final Map<String, String> headers;
    private final int attempts;

    private ApiClient(HttpClient http, URI gateway, Map<String, String> headers, int attempts) {
        this.http = http;
        this.gateway = gateway;
        this.headers = Map.copyOf(headers);
        this.attempts = attempts;
    }

    /** A client for the platform behind {@code gateway}, without a user. */
    public static ApiClient of(URI gateway) {
        HttpClient http =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .connectTimeout(Duration.ofSeconds(5))
                        .build();
        return new ApiClient(http, gateway, Map.of(), 1);
    }

    /** A copy of this client that sends one more header with every request. */
    public ApiClient with(String name, String value) {
        Map<String, String> more = new LinkedHashMap<>(headers);
        more.put(name, value);
        return new ApiClient(http, gateway, more, attempts);
    }

    /** A copy of this client that sends {@code accessToken}. */
    public ApiClient as(String accessToken) {
        return with("Authorization", "Bearer " + accessToken);
    }

    /** A copy of this client for another base URL, such as one instance of a service. */
    public ApiClient at(URI address) {
        return new ApiClient(http, address, headers, attempts);
    }

    /**
     * A copy of this client that retries after 429, 502, 503, 504 or no response, with at most
     * {@code attempts} attempts a second apart. Requests with a body get an {@code
     * Idempotency-Key}, because the change may have been stored despite the error.
     */
    public ApiClient withAttempts(int attempts) {
        return new ApiClient(http, gateway, headers, attempts);
    }

    public Reply get(String path) {
        return send("GET", path, null);
    }

    public Reply post(String path, Object body) {
        return send("POST", path, body);
    }

    public Reply put(String path, Object body) {
        return send("PUT", path, body);
    }

    public Reply patch(String path, Object body) {
        return send("PATCH", path, body);
    }

    public Reply delete(String path) {
        return send("DELETE", path, null);
    }

    /**
     * Reads a resource and updates it with {@code If-Match}. If {@link #withAttempts} enabled
     * retries, it starts over after a 412, which means that another user changed the resource or
     * that an unanswered attempt was stored.
     *
     * @param change builds the request body from the current resource
     */
    public Reply update(String method, String path, Function<JsonNode, Object> change) {
        for (int n = 1; ; n++) {
            Reply current = get(path).orFail();
            Reply reply =
                    with("If-Match", current.header("ETag"))
                            .send(method, path, change.apply(current.json()));
            if (reply.status() != PRECONDITION_FAILED || n >= attempts) {
                return reply;
            }
        }
    }

    /**
     * Sends a request, with retries if {@link #withAttempts} asked for them.
     *
     * @param body a string and bytes are sent as they are, other objects as JSON, null as an empty
     *     body
     * @throws UncheckedIOException if there was no response
     */
    public Reply send(String method, String path, @Nullable Object body) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(gateway.resolve(path))
                        .timeout(TIMEOUT)
                        .method(method, publisher(body));
        if (body != null && !headers.containsKey("Content-Type")) {
            request.header("Content-Type", "application/json");
        }
        headers.forEach(request::header);
        if (attempts > 1 && body != null && !headers.containsKey(IDEMPOTENCY_KEY)) {
            request.header(IDEMPOTENCY_KEY, UUID.randomUUID().toString());
        }
        for (int n = 1; n < attempts; n++) {
            try {
                Reply reply = sendOnce(method, path, request);
                if (!RETRYABLE_STATUSES.contains(reply.status())) {
                    return reply;
                }
            } catch (UncheckedIOException e) {
                // The next attempt shows whether the server is back.
            }
            LockSupport.parkNanos(RETRY_DELAY.toNanos());
        }
        return sendOnce(method, path, request);
    }

    private Reply sendOnce(String method, String path, HttpRequest.Builder request) {
        try {
            HttpResponse<String> response = http.send(request.build(), BodyHandlers.ofString());
            return new Reply(
                    method + " " + path,
                    response.statusCode(),
                    response.headers(),
                    response.body());
        } catch (IOException e) {
            throw new UncheckedIOException(method + " " + path + " got no response", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(method + " " + path + " was interrupted", e);
        }
    }

    private static BodyPublisher publisher(@Nullable Object body) {
        return switch (body) {
            case null -> BodyPublishers.noBody();
            case String text -> BodyPublishers.ofString(text);
            case byte[] bytes -> BodyPublishers.ofByteArray(bytes);
            default -> BodyPublishers.ofString(json(body));
        };
    }

    private static String json(Object body) {
        try {
            return JSON.writeValueAsString(body);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("Failed to write as JSON: " + body, e);
        }
    }
}
