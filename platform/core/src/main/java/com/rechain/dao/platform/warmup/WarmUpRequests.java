package com.rechain.dao.platform.warmup;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * Sends requests to the server of this process, so that its code is compiled before clients need
 * it. It sends one at a time, to leave processor time to the compiler.
 */
public final class WarmUpRequests {
    private static final Duration AFTER_FAILURE = Duration.ofMillis(500);
    private static final int TIMEOUT_MILLIS = 5_000;
    private static final int SERVER_ERROR = 500;

    private final Supplier<URI> server;
    private final IntFunction<String> paths;

    /**
     * @param server the URL of the server; may throw until the server listens
     * @param paths maps the number of responses so far to the next path
     */
    public WarmUpRequests(Supplier<URI> server, IntFunction<String> paths) {
        this.server = server;
        this.paths = paths;
    }

    /** Sends requests for {@code time}, despite failures. Returns the number of responses. */
    public int send(Duration time) throws InterruptedException {
        long end = System.nanoTime() + time.toNanos();
        int answers = 0;
        for (long left = time.toNanos(); left > 0; left = end - System.nanoTime()) {
            if (trySend(answers)) {
                answers++;
            } else {
                TimeUnit.NANOSECONDS.sleep(Math.min(left, AFTER_FAILURE.toNanos()));
            }
        }
        return answers;
    }

    private boolean trySend(int responseCount) {
        try {
            URI address = server.get().resolve(paths.apply(responseCount));
            HttpURLConnection request =
                    (HttpURLConnection) address.toURL().openConnection(Proxy.NO_PROXY);
            request.setConnectTimeout(TIMEOUT_MILLIS);
            request.setReadTimeout(TIMEOUT_MILLIS);
            if (responseCount % 2 == 0) {
                request.setRequestProperty("Accept-Encoding", "gzip");
            }
            return readResponse(request) < SERVER_ERROR;
        } catch (IOException | RuntimeException _) {
            return false;
        }
    }

    /** Returns the status. Reads the whole body, so that the connection can be reused. */
    private static int readResponse(HttpURLConnection request) throws IOException {
        int status = request.getResponseCode();
        try (InputStream body =
                status < HttpURLConnection.HTTP_BAD_REQUEST
                        ? request.getInputStream()
                        : request.getErrorStream()) {
            if (body != null) {
                body.transferTo(OutputStream.nullOutputStream());
            }
        }
        return status;
    }
}
