package com.rechain.dao.perf.chaos;

import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.devstack.launch.Await;
import com.rechain.dao.perf.check.reconcile.BallotAttempt;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** Simulated members who vote, change votes, repeat requests and read; records each answer. */
final class ChaosVoters implements AutoCloseable {
    private static final Duration CALM = Duration.ofSeconds(3);
    private static final int CALM_BALLOTS = 10;
    private static final int NO_SUCH_CHOICE = 9;
    private static final int RESOLVING_ATTEMPTS = 30;

    private final ApiClient anonymous;
    private final String path;
    private final int rate;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Map<String, ApiClient> clients = new ConcurrentHashMap<>();
    private final Map<String, BallotAttempt> intents = new ConcurrentHashMap<>();
    private final Queue<String> problems = new ConcurrentLinkedQueue<>();
    private final AtomicInteger operations = new AtomicInteger();
    private final AtomicInteger errors = new AtomicInteger();
    private final AtomicInteger ballotsSinceError = new AtomicInteger();
    private volatile Instant lastError = Instant.MIN;
    private volatile boolean voting = true;

    ChaosVoters(ApiClient anonymous, UUID proposal, int rate) {
        this.anonymous = anonymous;
        this.path = "/api/v1/proposals/" + proposal;
        this.rate = rate;
    }

    void start(List<SignedIn> members, SplittableRandom random) {
        int longestPause = 2_000 * members.size() / rate;
        for (SignedIn member : members) {
            String voter = member.id().toString();
            SplittableRandom own = random.split();
            clients.put(voter, anonymous.as(member.accessToken()));
            threads.execute(() -> vote(voter, own, longestPause));
        }
    }

    private void vote(String voter, SplittableRandom random, int longestPause) {
        try {
            while (voting) {
                Thread.sleep(random.nextInt(longestPause));
                int choice = random.nextInt(20) == 0 ? NO_SUCH_CHOICE : 1 + random.nextInt(3);
                BallotAttempt intent =
                        cast(
                                new BallotAttempt(
                                        voter, UUID.randomUUID().toString(), choice, 0, null),
                                1);
                switch (random.nextInt(8)) {
                    case 0 -> cast(intent, 1);
                    case 1 -> readOwn(intent);
                    case 2 -> send(() -> anonymous.get(path + "/tally"));
                    default -> {}
                }
            }
        } catch (InterruptedException | RuntimeException e) {
            problems.add("a voter has stopped: " + e);
        }
    }

    /** Sends or resends a ballot, and checks that an acknowledged ballot keeps its receipt. */
    private BallotAttempt cast(BallotAttempt before, int attempts) {
        ApiClient client =
                clientOf(before).with("Idempotency-Key", before.key()).withAttempts(attempts);
        Optional<Reply> reply =
                send(() ->
                        client.put(
                                path + "/ballot",
                                Map.of("choice", before.choice(), "reason", before.key())));
        BallotAttempt after =
                new BallotAttempt(
                        before.voter(),
                        before.key(),
                        before.choice(),
                        reply.map(Reply::status).orElse(0),
                        reply.filter(Reply::succeeded).map(Reply::body).orElse(null));
        if (before.acknowledged()
                && !after.unknown()
                && !Objects.equals(before.receipt(), after.receipt())) {
            problems.add(
                    "ballot %s got another receipt when it was sent again".formatted(after.key()));
        }
        ballotsSinceError.addAndGet(after.acknowledged() ? 1 : 0);
        return intents.merge(
                after.key(), after, (first, second) -> first.unknown() ? second : first);
    }

    /**
     * Checks that a voter reads the ballot just cast. The only exception is an earlier ballot with
     * an unknown outcome, which may have been stored later.
     */
    private void readOwn(BallotAttempt cast) {
        if (cast.acknowledged()) {
            send(() -> clientOf(cast).get(path + "/ballot"))
                    .filter(reply -> reply.status() < 500)
                    .map(reply -> reply.text("reason"))
                    .filter(key ->
                            !key.equals(cast.key())
                                    && !(intents.get(key) instanceof BallotAttempt other
                                            && other.unknown()))
                    .ifPresent(key ->
                            problems.add(
                                    "after ballot %s, its voter read \"%s\""
                                            .formatted(cast.key(), key)));
        }
    }

    private ApiClient clientOf(BallotAttempt intent) {
        return Objects.requireNonNull(clients.get(intent.voter()));
    }

    private Optional<Reply> send(Supplier<Reply> request) {
        operations.incrementAndGet();
        Optional<Reply> reply;
        try {
            reply = Optional.of(request.get());
        } catch (UncheckedIOException _) {
            reply = Optional.empty();
        }
        if (reply.filter(answer -> answer.status() < 500).isEmpty()) {
            errors.incrementAndGet();
            ballotsSinceError.set(0);
            lastError = Instant.now();
        }
        return reply;
    }

    /**
     * Waits until ballots are stored without errors. Returns how long errors went on; empty if they
     * never ended.
     */
    Optional<Duration> awaitCalm(Instant latest) {
        Instant begin = Instant.now();
        ballotsSinceError.set(0);
        Supplier<Instant> calmSince = () -> lastError.isAfter(begin) ? lastError : begin;
        return Await.until(
                        Duration.between(begin, latest),
                        () ->
                                ballotsSinceError.get() >= CALM_BALLOTS
                                        && calmSince.get().plus(CALM).isBefore(Instant.now()))
                ? Optional.of(Duration.between(begin, calmSince.get()))
                : Optional.empty();
    }

    void countErrorsFromNow() {
        errors.set(0);
    }

    /** Stops voting, and resends each ballot with an unknown outcome under the same key. */
    @Override
    public void close() {
        voting = false;
        threads.close();
        for (BallotAttempt intent : intents()) {
            // If one gets no answer, the platform is down, and the run has failed.
            if (intent.unknown() && cast(intent, RESOLVING_ATTEMPTS).unknown()) {
                return;
            }
        }
    }

    List<BallotAttempt> intents() {
        return List.copyOf(intents.values());
    }

    List<String> problems() {
        return List.copyOf(problems);
    }

    int operations() {
        return operations.get();
    }

    int errors() {
        return errors.get();
    }
}
