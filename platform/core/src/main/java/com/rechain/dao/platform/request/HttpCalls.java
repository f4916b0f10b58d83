package com.rechain.dao.platform.request;

import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Sends a request within a time limit, and retries a read whose connection was closed before a
 * response began. The JDK retries only once, but a pool can hold several stale connections.
 */
public final class HttpCalls {
    private static final int MAX_ATTEMPTS = 5;
    private static final Set<String> READS = Set.of("GET", "HEAD");

    private HttpCalls() {}

    /**
     * @param limit the timeout for all attempts together; unlike a request's own timeout, it covers
     *     the body too, unless that is a stream
     * @throws IOException if there is no response in time
     */
    public static <T> HttpResponse<T> send(
            HttpClient http, HttpRequest request, BodyHandler<T> body, Duration limit)
            throws IOException, InterruptedException {
        long deadlineNanos = System.nanoTime() + limit.toNanos();
        AtomicBoolean answered = new AtomicBoolean();
        BodyHandler<T> watched =
                response -> {
                    answered.set(true);
                    return body.apply(response);
                };
        for (int attempt = 1; ; attempt++) {
            CompletableFuture<HttpResponse<T>> exchange = http.sendAsync(request, watched);
            try {
                return exchange.get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
            } catch (TimeoutException e) {
                exchange.cancel(true);
                throw new IOException("no whole response in time", e);
            } catch (InterruptedException e) {
                exchange.cancel(true);
                throw e;
            } catch (ExecutionException e) {
                boolean stale = !answered.get() && isClosedConnection(e);
                if (!stale || !READS.contains(request.method()) || attempt == MAX_ATTEMPTS) {
                    throw new IOException(String.valueOf(e.getCause()), e);
                }
            }
        }
    }

    private static boolean isClosedConnection(ExecutionException failure) {
        Throwable cause = failure.getCause();
        return cause instanceof IOException
                && !(cause instanceof ConnectException || cause instanceof HttpTimeoutException);
    }
}
