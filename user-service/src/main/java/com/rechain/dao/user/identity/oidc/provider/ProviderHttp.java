package com.rechain.dao.user.identity.oidc.provider;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.platform.request.HttpCalls;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.Semaphore;

/**
 * Sends requests to the OpenID Connect provider, with limits on concurrency, duration and response
 * size, so that a slow provider affects only the sign-ins that use it.
 */
@ApplicationScoped
class ProviderHttp {
    private static final int MAX_CONCURRENT = 16;
    private static final long MAX_BYTES = 256 * 1024;
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Semaphore permits = new Semaphore(MAX_CONCURRENT);
    // Never follows redirects, which could leak the client secret.
    private final HttpClient http =
            HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .followRedirects(HttpClient.Redirect.NEVER)
                    .connectTimeout(CONNECT_TIMEOUT)
                    .build();

    record Reply(int status, String body) {
        /**
         * The body read as JSON.
         *
         * @throws IOException if it is not JSON
         */
        JsonNode json() throws IOException {
            return JSON.readTree(body);
        }

        /**
         * This reply, if the request succeeded.
         *
         * @throws IOException if the status is not 200
         */
        Reply orFail() throws IOException {
            if (status != 200) {
                throw new IOException("status " + status);
            }
            return this;
        }

        /** Leaves the body out, so that no log has a token. */
        @Override
        public String toString() {
            return "Reply[" + status + "]";
        }
    }

    /**
     * Sends a request.
     *
     * @throws IOException if there is no whole response in time, or too many requests are waiting
     *     for the provider
     */
    Reply send(HttpRequest.Builder request, TimeBudget budget) throws IOException {
        if (!permits.tryAcquire()) {
            throw new IOException(MAX_CONCURRENT + " requests are waiting for it already");
        }
        try {
            return exchange(request.header("Accept", "application/json"), budget.left());
        } finally {
            permits.release();
        }
    }

    private Reply exchange(HttpRequest.Builder request, Duration limit) throws IOException {
        try {
            HttpResponse<String> response =
                    HttpCalls.send(
                            http,
                            request.timeout(limit).build(),
                            BodyHandlers.limiting(BodyHandlers.ofString(), MAX_BYTES),
                            limit);
            return new Reply(response.statusCode(), response.body());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    @PreDestroy
    void close() {
        http.shutdownNow();
    }
}
