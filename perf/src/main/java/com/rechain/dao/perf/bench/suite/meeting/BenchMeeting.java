package com.rechain.dao.perf.bench.suite.meeting;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.client.ApiClient;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;

/** An online meeting with yes/no motions, and its chair. */
record BenchMeeting(ApiClient chair, String floor, JsonNode items) {
    /** The milliseconds until the last phone had each step of a vote, and its counted ballots. */
    record Motion(long opened, long decided, long read, long ballots) {
        @Override
        public String toString() {
            return "opened %d ms, outcome %d ms, figures %d ms, %d ballots"
                    .formatted(opened, decided, read, ballots);
        }
    }

    static BenchMeeting notice(ApiClient owner, UUID spaceId, int motions) {
        List<Map<String, String>> agenda =
                IntStream.rangeClosed(1, motions)
                        .mapToObj(n -> Map.of("title", "Motion number " + n))
                        .toList();
        String path =
                "/api/v1/meetings/"
                        + owner.post(
                                        "/api/v1/meetings",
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
                                                agenda))
                                .orFail()
                                .text("id");
        return new BenchMeeting(
                owner,
                path + "/floor",
                owner.post(path + "/notice", Map.of()).orFail().json().required("items"));
    }

    Motion vote(int index, Phones phones) throws InterruptedException {
        String itemId = items.get(index).path("id").asText();
        chair.put(floor + "/item", Map.of("subjectId", itemId)).orFail();

        Phones.Step opened = phones.expect(itemId, "ACTIVE", _ -> {});
        Instant tapped = Instant.now();
        String proposal =
                "/api/v1/proposals/"
                        + chair.post(
                                        floor + "/votes",
                                        Map.of(
                                                "subjectId",
                                                itemId,
                                                "textHash",
                                                items.get(index).at("/text/hash").asText()))
                                .orFail()
                                .json()
                                .at("/vote/proposalId")
                                .asText();
        Duration toOpen = Duration.between(tapped, opened.await());
        phones.put(proposal + "/ballot", Map.of("choice", 1));

        Phones.Step decided =
                phones.expect(itemId, "CLOSED", phone -> phone.get(proposal + "/result").orFail());
        Instant end =
                Instant.parse(chair.post(proposal + "/close", Map.of()).orFail().text("endsAt"));
        Duration toOutcome = Duration.between(end, decided.await());
        Duration toFigures = Duration.between(end, Instant.now());
        return new Motion(
                toOpen.toMillis(),
                toOutcome.toMillis(),
                toFigures.toMillis(),
                chair.get(proposal + "/result")
                        .orFail()
                        .json()
                        .at("/result/cast/ballots")
                        .asLong());
    }
}
