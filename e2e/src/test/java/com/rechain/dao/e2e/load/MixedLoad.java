package com.rechain.dao.e2e.load;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.e2e.people.Assembly;
import com.rechain.dao.e2e.support.Platform;
import com.rechain.dao.e2e.support.Vote;
import com.rechain.dao.e2e.support.Waiting;
import com.rechain.dao.perf.load.LoadResult;
import com.rechain.dao.perf.load.OpenLoop;
import com.rechain.dao.perf.load.PlannedRequest;
import com.rechain.dao.perf.load.Response;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Sends requests at a fixed rate: of ten requests, seven read lists, one reads a tally (in a
 * meeting the floor, because the tally is hidden) and two cast ballots. Never retries, so that
 * every failure is counted.
 */
public final class MixedLoad {
    private static final int ROUND = 10;
    private static final int WARM_MILLIS = 500;
    private static final Duration PIECE = Duration.ofSeconds(10);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Vote vote;
    private final int rate;
    private final boolean signedIn;
    private final Optional<Assembly> meeting;
    private final Consumer<JsonNode> receipts;

    /** Part of the idempotency keys, so that no load only repeats the ballots of an earlier one. */
    private final UUID id = UUID.randomUUID();

    private long begun;

    private MixedLoad(Vote vote, int rate, boolean signedIn) {
        this(vote, rate, signedIn, Optional.empty(), _ -> {});
    }

    private MixedLoad(
            Vote vote,
            int rate,
            boolean signedIn,
            Optional<Assembly> meeting,
            Consumer<JsonNode> receipts) {
        this.meeting = meeting;
        this.receipts = receipts;
        this.signedIn = signedIn;
        this.vote = vote;
        this.rate = rate;
    }

    /**
     * Prepares a load on the open vote of a meeting. It passes each receipt to {@code receipts}.
     */
    public static MixedLoad inMeeting(
            Assembly meeting, Vote vote, int rate, Consumer<JsonNode> receipts) {
        return new MixedLoad(vote, rate, false, Optional.of(meeting), receipts);
    }

    /**
     * Sends {@code rate} requests a second for {@code duration}, beginning now. Members read the
     * lists, so the cache of the gateway does not answer them.
     */
    public static CompletableFuture<LoadResult> signedIn(Vote vote, int rate, Duration duration) {
        return new MixedLoad(vote, rate, true).start(duration);
    }

    /** Sends this load for {@code duration}, beginning now. */
    public CompletableFuture<LoadResult> start(Duration duration) {
        return CompletableFuture.supplyAsync(
                () -> run(piece -> piece.totalDuration().compareTo(duration) >= 0),
                Executors.newVirtualThreadPerTaskExecutor());
    }

    /**
     * Runs {@code disruption} while {@code rate} requests a second are sent. Stops when it is done
     * and at least {@code requests} have been sent.
     */
    public static LoadResult during(Vote vote, int rate, long requests, Runnable disruption) {
        Waiting.until(vote::tally, Reply::succeeded);
        return new MixedLoad(vote, rate, false).during(requests, disruption);
    }

    /** The same with this load. */
    public LoadResult during(long requests, Runnable disruption) {
        try (ExecutorService thread = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<?> disrupting = thread.submit(disruption);
            LoadResult result = run(so -> disrupting.isDone() && so.sent() >= requests);
            disrupting.get();
            return result;
        } catch (ExecutionException e) {
            throw new IllegalStateException("the disruption itself failed", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /**
     * Sends the load until the platform bears it with ease. An earlier test may have left cold
     * pods.
     */
    public static void warmUp(Vote vote, int rate) {
        new MixedLoad(vote, rate, false).warmUp();
    }

    /** The same for the load of {@link #signedIn}. */
    public static void warmUpSignedIn(Vote vote, int rate) {
        new MixedLoad(vote, rate, true).warmUp();
    }

    private void warmUp() {
        try (OpenLoop loop = generator()) {
            Waiting.until(
                    () -> piece(loop),
                    piece -> piece.failed() == 0 && piece.percentileMillis(99) < WARM_MILLIS);
        }
    }

    private LoadResult run(Predicate<LoadResult> enough) {
        try (OpenLoop loop = generator()) {
            LoadResult all = piece(loop);
            while (!enough.test(all)) {
                all = all.plus(piece(loop));
            }
            return all;
        }
    }

    /** Failures count here, not microseconds, so it leaves the processors to the platform. */
    private static OpenLoop generator() {
        OpenLoop loop = new OpenLoop(Platform.url());
        loop.allowLateSends();
        loop.awaitResponsesFor(Duration.ofSeconds(45));
        return loop;
    }

    private LoadResult piece(OpenLoop loop) {
        long offset = begun;
        LoadResult piece = loop.run(rate, PIECE, number -> request(offset + number));
        begun += piece.sent();
        return piece;
    }

    /** The figures of a load in one line. */
    public static String line(String what, LoadResult result) {
        return "%-44s %6d requests, %d failed %s, p50 %.0f ms, p99 %.0f ms, longest %.0f ms"
                .formatted(
                        what,
                        result.sent(),
                        result.failed(),
                        result.statuses(),
                        result.percentileMillis(50),
                        result.percentileMillis(99),
                        result.percentileMillis(100));
    }

    private PlannedRequest request(long number) {
        return switch ((int) (number % ROUND)) {
            case 0, 5 -> ballot(number).andThen(this::noteBallot);
            case 1 -> standing(number).andThen(answer -> printFailure("tally or floor", answer));
            default -> list(number).andThen(answer -> printFailure("list", answer));
        };
    }

    private PlannedRequest standing(long number) {
        return meeting.map(held ->
                        PlannedRequest.get(held.path("/floor"), member(number).accessToken()))
                .orElseGet(() -> PlannedRequest.get(vote.path() + "/tally"));
    }

    private PlannedRequest list(long number) {
        String path = "/api/v1/proposals?spaceId=" + vote.community().spaceId();
        return signedIn
                ? PlannedRequest.get(path, member(number).accessToken())
                : PlannedRequest.get(path);
    }

    private SignedIn member(long number) {
        List<SignedIn> members = vote.community().members();
        return members.get((int) (number / ROUND % members.size()));
    }

    /**
     * Prints the response of a failed request. Its status alone does not say which process failed.
     */
    private static void printFailure(String what, Response answer) {
        if (answer.status() / 100 != 2) {
            System.out.printf(
                    "%s a %s was answered %s %s%n",
                    Instant.now(), what, answer.head().replace("\r\n", "; "), answer.body());
        }
    }

    private void noteBallot(Response answer) {
        printFailure("ballot", answer);
        if (answer.status() / 100 == 2) {
            try {
                receipts.accept(JSON.readTree(answer.body()));
            } catch (JsonProcessingException e) {
                throw new IllegalStateException("This is no receipt: " + answer.body(), e);
            }
        }
    }

    private PlannedRequest ballot(long number) {
        SignedIn voter = member(number);
        return new PlannedRequest(
                "PUT",
                vote.path() + "/ballot",
                Map.of(
                        "Authorization",
                        "Bearer " + voter.accessToken(),
                        "Content-Type",
                        "application/json",
                        "Idempotency-Key",
                        id + "-" + number),
                "{\"choice\":" + (1 + number % 3) + "}");
    }
}
