package com.rechain.dao.test.event;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads server-sent events as a client does. Waits for at most a minute. */
public final class EventStream implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int MAX_SECONDS = 60;

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final BlockingQueue<Line> lines = new LinkedBlockingQueue<>();
    private final HttpResponse<Stream<String>> response;
    private Optional<String> retry = Optional.empty();

    private EventStream(HttpRequest request) {
        try {
            response = client.send(request, HttpResponse.BodyHandlers.ofLines());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        Thread.ofVirtual().start(this::read);
    }

    /** An event with its data. */
    public record Event(String id, JsonNode data) {}

    private sealed interface Line {
        record Text(String text) implements Line {}

        /** The server has ended the stream, or the connection is lost. */
        record End(boolean isClean) implements Line {}
    }

    /**
     * Opens a stream. Returns as soon as the response headers arrive.
     *
     * @param headers alternating names and values
     */
    public static EventStream open(URI address, String... headers) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(address).header("Accept", "text/event-stream");
        for (int i = 0; i < headers.length; i += 2) {
            request.setHeader(headers[i], headers[i + 1]);
        }
        return new EventStream(request.build());
    }

    public int status() {
        return response.statusCode();
    }

    /** A header of the response; empty if it has none with this name. */
    public String header(String name) {
        return response.headers().firstValue(name).orElse("");
    }

    /** Waits for the next event; empty if the server has ended the stream. */
    public Optional<Event> nextOrEnd() {
        String id = "";
        String data = "";
        while (take() instanceof Line.Text(String text)) {
            String value = text.replaceFirst("^[^:]*: ?", "");
            if (text.isEmpty() && !data.isEmpty()) {
                return Optional.of(new Event(id, parse(data)));
            } else if (text.startsWith("id:")) {
                id = value;
            } else if (text.startsWith("data:")) {
                data += value;
            } else if (text.startsWith("retry:")) {
                retry = Optional.of(value);
            }
        }
        return Optional.empty();
    }

    /** Waits for the next event. */
    public Event next() {
        return nextOrEnd().orElseThrow(() -> new AssertionError("the stream ended"));
    }

    /** Waits for an event whose data meets {@code condition}; others are skipped. */
    public Event next(Predicate<JsonNode> condition) {
        Event event = next();
        while (!condition.test(event.data())) {
            event = next();
        }
        return event;
    }

    /**
     * Waits until the server ends the stream. Returns its last {@code retry} value in milliseconds,
     * if any. Fails if another event arrives or the connection is lost.
     */
    public Optional<String> awaitEnd() {
        Optional<Event> event = nextOrEnd();
        if (event.isPresent()) {
            throw new AssertionError("the stream went on with " + event.get());
        }
        return retry;
    }

    @Override
    public void close() {
        client.shutdownNow();
    }

    private Line take() {
        try {
            Line line = lines.poll(MAX_SECONDS, TimeUnit.SECONDS);
            if (line == null) {
                throw new AssertionError("nothing came for a minute");
            }
            if (line instanceof Line.End(boolean isClean)) {
                // Put it back, so that the next call sees the end too.
                lines.add(line);
                if (!isClean) {
                    throw new AssertionError("the connection was lost");
                }
            }
            return line;
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private void read() {
        boolean isClean = false;
        try (Stream<String> body = response.body()) {
            body.forEach(text -> lines.add(new Line.Text(text)));
            isClean = true;
        } catch (UncheckedIOException _) {
            // Reported below, as an end that is not clean.
        } finally {
            lines.add(new Line.End(isClean));
        }
    }

    private static JsonNode parse(String data) {
        try {
            return JSON.readTree(data);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
