package com.rechain.dao.platform.security;

import com.rechain.dao.platform.request.HttpCalls;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;

/** Fetches response bodies from our other services, with a timeout and a size limit. */
public final class InternalTextClient implements AutoCloseable {
    /** The timeout of requests that run in the background. */
    public static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final HttpClient http =
            HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .connectTimeout(TIMEOUT)
                    .build();
    private final long maxBytes;

    public InternalTextClient(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /**
     * Sends {@code request} and returns the response body.
     *
     * @throws IOException if the status is not 200, or the body is too large or takes longer than
     *     {@code limit}
     */
    public String fetch(HttpRequest.Builder request, Duration limit)
            throws IOException, InterruptedException {
        HttpResponse<String> response =
                HttpCalls.send(
                        http,
                        request.timeout(limit).build(),
                        BodyHandlers.limiting(BodyHandlers.ofString(), maxBytes),
                        limit);
        if (response.statusCode() != 200) {
            throw new IOException("status " + response.statusCode());
        }
        return response.body();
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
