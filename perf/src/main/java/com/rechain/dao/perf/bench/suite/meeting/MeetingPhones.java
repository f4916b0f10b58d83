package com.rechain.dao.perf.bench.suite.meeting;

import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.launch.Parallel;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Simulated members in a meeting. Each reads its event stream on a virtual thread. */
final class MeetingPhones implements AutoCloseable {
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final ApiClient anonymous;
    private final List<String> tokens;
    private volatile @Nullable ExpectedEvent expected;
    private volatile @Nullable Exception failure;

    /** Joins the meeting with each access token. Returns when all streams are open. */
    MeetingPhones(URI gateway, String meeting, List<String> tokens) {
        this.tokens = tokens;
        String floor = meeting + "/floor";
        anonymous = ApiClient.of(gateway).withAttempts(5);
        Parallel.map(
                tokens,
                token -> {
                    ApiClient phone = anonymous.as(token);
                    phone.get(meeting).orFail();
                    phone.get(floor + "/me").orFail();
                    BufferedReader stream = connect(gateway.resolve(floor + "/stream"), token);
                    return threads.submit(() -> follow(stream, phone));
                });
        put(0, size(), floor + "/me/presence", Map.of());
    }

    /** An event that every phone must receive: an agenda item's vote has entered a phase. */
    final class ExpectedEvent {
        private final CountDownLatch waiting = new CountDownLatch(tokens.size());
        private final CountDownLatch reacting = new CountDownLatch(tokens.size());
        private final AtomicLong lastMillis = new AtomicLong();
        private final List<String> markers;
        private final Consumer<ApiClient> reaction;

        private ExpectedEvent(List<String> markers, Consumer<ApiClient> reaction) {
            this.markers = markers;
            this.reaction = reaction;
        }

        /** Waits until every phone has the event, and returns the time of the last arrival. */
        Instant awaitEvent() throws InterruptedException {
            await(waiting);
            return Instant.ofEpochMilli(lastMillis.get());
        }

        void awaitReactions() throws InterruptedException {
            await(reacting);
        }

        private void await(CountDownLatch phones) throws InterruptedException {
            if (!phones.await(1, TimeUnit.MINUTES)) {
                throw new IllegalStateException(
                        "%d phones did not get %s; the last failure: %s"
                                .formatted(phones.getCount(), markers, failure));
            }
        }

        /** Matches substrings: parsing each event 500 times would take CPU from the platform. */
        private boolean isIn(String line) {
            int from = line.indexOf("\"vote\":{");
            return from >= 0
                    && markers.stream()
                            .allMatch(line.substring(from, line.indexOf('}', from))::contains);
        }

        private void arrive(ApiClient phone) {
            lastMillis.accumulateAndGet(System.currentTimeMillis(), Math::max);
            waiting.countDown();
            reaction.accept(phone);
            reacting.countDown();
        }
    }

    ExpectedEvent expect(String itemId, String phase, Consumer<ApiClient> reaction) {
        ExpectedEvent step = new ExpectedEvent(List.of(itemId, phase), reaction);
        expected = step;
        return step;
    }

    int size() {
        return tokens.size();
    }

    /** Sends the same request from a range of the phones, four at a time. */
    void put(int from, int to, String path, Object body) {
        Parallel.map(
                tokens.subList(from, to), token -> anonymous.as(token).put(path, body).orFail());
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }

    private void follow(BufferedReader stream, ApiClient phone) {
        try (stream) {
            ExpectedEvent reached = null;
            for (String line = stream.readLine(); line != null; line = stream.readLine()) {
                ExpectedEvent step = expected;
                if (step != null && step != reached && step.isIn(line)) {
                    reached = step;
                    step.arrive(phone);
                }
            }
        } catch (IOException | RuntimeException e) {
            failure = e;
        }
    }

    private static BufferedReader connect(URI address, String token) {
        try {
            URLConnection connection = address.toURL().openConnection(Proxy.NO_PROXY);
            connection.setReadTimeout(60_000);
            connection.setRequestProperty("Accept", "text/event-stream");
            connection.setRequestProperty("Authorization", "Bearer " + token);
            return new BufferedReader(
                    new InputStreamReader(connection.getInputStream(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
