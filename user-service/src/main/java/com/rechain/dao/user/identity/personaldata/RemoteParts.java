package com.rechain.dao.user.identity.personaldata;

import com.rechain.dao.platform.http.internal.InternalSecretHeaders;
import com.rechain.dao.platform.request.HttpCalls;
import io.vertx.core.Vertx;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.core.MultivaluedHashMap;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.eclipse.microprofile.faulttolerance.Retry;
import org.jboss.logging.Logger;

/**
 * Fetches a user's personal data from the other services, for the ZIP export. Each part is streamed
 * with backpressure, so its size does not matter.
 */
@ApplicationScoped
class RemoteParts {
    private static final Logger LOG = Logger.getLogger(RemoteParts.class);
    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration FIRST_BYTE_TIMEOUT = Duration.ofSeconds(10);
    // Shorter than the gateway's idle timeout.
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(20);
    private static final int BUFFER_BYTES = 16_384;

    private final HttpClient http =
            HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .connectTimeout(CHECK_TIMEOUT)
                    .build();
    private final Map<RemoteDataFile, URI> services;
    private final InternalSecretHeaders headers;
    private final Vertx vertx;

    RemoteParts(
            @ConfigProperty(name = "dao.proposal-service.url") URI proposals,
            @ConfigProperty(name = "dao.voting-service.url") URI votes,
            @ConfigProperty(name = "dao.notification-service.url") URI notifications,
            @ConfigProperty(name = "dao.media-service.url") URI files,
            InternalSecretHeaders headers,
            Vertx vertx) {
        services =
                Map.of(
                        RemoteDataFile.PROPOSALS, proposals,
                        RemoteDataFile.VOTES, votes,
                        RemoteDataFile.NOTIFICATIONS, notifications,
                        RemoteDataFile.FILES, files);
        this.headers = headers;
        this.vertx = vertx;
    }

    @PreDestroy
    void close() {
        http.shutdownNow();
    }

    /**
     * Asks the service of {@code part} whether it can send the part now.
     *
     * @throws IOException if it cannot
     */
    @Retry(maxRetries = 1, delay = 50, retryOn = IOException.class)
    void check(RemoteDataFile part, UUID personId) throws IOException {
        HttpResponse<Void> response =
                send(request(part, personId).HEAD(), BodyHandlers.discarding(), CHECK_TIMEOUT);
        requireOk(response);
    }

    /**
     * Writes the JSON document of {@code part} to {@code output}.
     *
     * @throws IOException if it cannot be read completely, or not be written
     */
    void copy(RemoteDataFile part, UUID personId, OutputStream output) throws IOException {
        try (InputStream body = open(part, personId)) {
            byte[] buffer = new byte[BUFFER_BYTES];
            for (int read = read(part, personId, body, buffer);
                    read >= 0;
                    read = read(part, personId, body, buffer)) {
                output.write(buffer, 0, read);
            }
        }
    }

    private InputStream open(RemoteDataFile part, UUID personId) throws IOException {
        try {
            HttpResponse<InputStream> response =
                    send(
                            request(part, personId).GET(),
                            BodyHandlers.ofInputStream(),
                            FIRST_BYTE_TIMEOUT);
            if (response.statusCode() != 200) {
                response.body().close();
            }
            requireOk(response);
            return response.body();
        } catch (IOException e) {
            throw logFailure(part, personId, e);
        }
    }

    private int read(RemoteDataFile part, UUID personId, InputStream body, byte[] buffer)
            throws IOException {
        long timerId = vertx.setTimer(IDLE_TIMEOUT.toMillis(), _ -> abandon(body));
        try {
            int read = body.read(buffer);
            if (!vertx.cancelTimer(timerId)) {
                throw new IOException("It sent nothing for " + IDLE_TIMEOUT);
            }
            return read;
        } catch (IOException e) {
            vertx.cancelTimer(timerId);
            throw logFailure(part, personId, e);
        }
    }

    /** Aborts a read that has timed out. */
    private static void abandon(InputStream body) {
        try {
            body.close();
        } catch (IOException e) {
            LOG.debugf("Failed to close a response: %s", e.toString());
        }
    }

    private static IOException logFailure(RemoteDataFile part, UUID personId, IOException cause) {
        LOG.errorf(
                "Failed to read the data of user %s from %s; their archive breaks off: %s",
                personId, part.service(), cause.toString());
        return new IOException("Failed to read from " + part.service(), cause);
    }

    private HttpRequest.Builder request(RemoteDataFile part, UUID personId) {
        String service = Objects.requireNonNull(services.get(part)).toString();
        HttpRequest.Builder request =
                HttpRequest.newBuilder(
                        URI.create(
                                service.replaceAll("/+$", "")
                                        + "/internal/v1/people/"
                                        + personId
                                        + "/data"));
        headers.update(new MultivaluedHashMap<>(), new MultivaluedHashMap<>())
                .forEach((name, values) -> values.forEach(value -> request.header(name, value)));
        return request;
    }

    /** Sends the request, and returns as soon as the response headers have arrived. */
    private <T> HttpResponse<T> send(
            HttpRequest.Builder request, BodyHandler<T> body, Duration limit) throws IOException {
        try {
            return HttpCalls.send(http, request.build(), body, limit);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted by a shutdown of this instance");
        }
    }

    private static void requireOk(HttpResponse<?> response) throws IOException {
        if (response.statusCode() != 200) {
            throw new IOException("status " + response.statusCode());
        }
    }
}
