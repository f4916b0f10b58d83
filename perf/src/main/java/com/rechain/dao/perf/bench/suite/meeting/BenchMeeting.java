package com.rechain.dao.perf.bench.suite.meeting;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** An online meeting with yes/no motions, and its chair. */
record BenchMeeting(ApiClient chair, String path, JsonNode items) {
    private static final Duration DEBATE = Duration.ofSeconds(5);
    private static final Map<String, Integer> BALLOT = Map.of("choice", 1);

    /** The web app spreads the result requests of 500 phones over this time. */
    private static final Duration SPREAD = Duration.ofSeconds(4);

    /** The web app retries after this delay if the result is not available yet. */
    private static final Duration RETRY = Duration.ofMillis(500);

    /** The milliseconds that each step of a vote took, and its counted ballots. */
    record MotionTimes(long opened, long decided, long read, long ballots) {
        @Override
        public String toString() {
            return "opened %d ms, outcome %d ms, figures %d ms, %d ballots"
                    .formatted(opened, decided, read, ballots);
        }
    }

    static BenchMeeting createAndGiveNotice(ApiClient owner, UUID spaceId, int motions) {
        List<Map<String, String>> agenda =
                IntStream.rangeClosed(1, motions)
                        .mapToObj(n -> Map.of("title", "Motion number " + n))
                        .toList();
        Map<String, ?> draft =
                Map.of(
                        "spaceId",
                        spaceId,
                        "title",
                        "The meeting of the benchmark",
                        "form",
                        "ONLINE",
                        "joining",
                        "By phone",
                        "startsAt",
                        Instant.now().toString(),
                        "items",
                        agenda);
        String path =
                "/api/v1/meetings/" + owner.post("/api/v1/meetings", draft).orFail().text("id");
        return new BenchMeeting(
                owner,
                path,
                owner.post(path + "/notice", Map.of()).orFail().json().required("items"));
    }

    MotionTimes vote(int index, MeetingPhones phones) throws InterruptedException {
        String itemId = items.get(index).path("id").asText();
        chair.put(path + "/floor/item", Map.of("subjectId", itemId)).orFail();
        Thread.sleep(DEBATE);

        MeetingPhones.ExpectedEvent opened = phones.expect(itemId, "ACTIVE", _ -> {});
        Instant tapped = Instant.now();
        String proposal = open(items.get(index));
        long toOpen = tapped.until(opened.awaitEvent()).toMillis();

        MeetingPhones.ExpectedEvent decided =
                phones.expect(
                        itemId,
                        "CLOSED",
                        phone -> {
                            LockSupport.parkNanos(
                                    ThreadLocalRandom.current().nextLong(SPREAD.toNanos()));
                            result(phone, proposal);
                        });
        Instant end = castAndClose(proposal, phones);
        long toOutcome = end.until(decided.awaitEvent()).toMillis();
        long ballots = result(chair, proposal).json().at("/result/cast/ballots").asLong();
        long toFigures = end.until(Instant.now()).toMillis();
        decided.awaitReactions();
        return new MotionTimes(toOpen, toOutcome, toFigures, ballots);
    }

    private String open(JsonNode item) {
        Map<String, ?> request =
                Map.of("subjectId", item.path("id"), "textHash", item.at("/text/hash"));
        JsonNode floor = chair.post(path + "/floor/votes", request).orFail().json();
        return "/api/v1/proposals/" + floor.at("/vote/proposalId").asText();
    }

    /** Casts the ballots, a tenth during the closing countdown. Returns the vote's end time. */
    private Instant castAndClose(String proposal, MeetingPhones phones) {
        int late = phones.size() / 10;
        phones.put(late, phones.size(), proposal + "/ballot", BALLOT);
        Reply closed = chair.post(proposal + "/close", Map.of()).orFail();
        phones.put(0, late, proposal + "/ballot", BALLOT);
        return Instant.parse(closed.text("endsAt"));
    }

    private static Reply result(ApiClient reader, String proposal) {
        Reply result = reader.get(proposal + "/result");
        for (int retry = 0; retry < 10 && !result.succeeded(); retry++) {
            LockSupport.parkNanos(RETRY.toNanos());
            result = reader.get(proposal + "/result");
        }
        return result.orFail();
    }
}
