package com.rechain.dao.perf.chaos;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.devstack.launch.Parallel;
import com.rechain.dao.perf.chaos.ChaosVote.Admission;
import com.rechain.dao.perf.chaos.ChaosVote.FaultPeriod;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;

/**
 * The check-in desk of a meeting, which records the entries that the platform has acknowledged.
 *
 * <p>Half of the members come before the vote opens, and most others during the fault. Two stay
 * away: one gives a proxy before the vote, and one during the fault. One of the late members has
 * given a proxy too, and takes its weight back by voting.
 */
final class MeetingDesk {
    /** Every second late member comes this shortly before the fault, to be caught by it. */
    private static final Duration RUSH = Duration.ofMillis(200);

    private final String floor;
    private final ApiClient secretary;
    private final ApiClient chair;
    private final List<SignedIn> early;
    private final SignedIn earlyGiver;
    private final SignedIn lateGiver;
    private final List<SignedIn> late;
    private final Set<JournalLine> acknowledged = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    /** Posts a request of an officer; empty if it has failed. */
    private interface Sender {
        Optional<Reply> post(ApiClient officer, String path, Map<String, ?> body);
    }

    MeetingDesk(String floor, ApiClient secretary, ApiClient chair, List<SignedIn> members) {
        this.floor = floor;
        this.secretary = secretary;
        this.chair = chair;
        int half = members.size() / 2;
        early = members.subList(0, half);
        earlyGiver = members.get(half);
        lateGiver = members.get(half + 1);
        late = members.subList(half + 2, members.size());
    }

    void admitEarlyMembers() {
        Sender sender = (officer, path, body) -> Optional.of(officer.post(path, body).orFail());
        Parallel.forEach(early, member -> checkIn(member, sender));
        enterProxy(earlyGiver, sender);
        enterProxy(late.getLast(), sender);
    }

    /** Schedules the entries of the fault. Each is repeated until the platform answers it. */
    void admitLateMembers(FaultPeriod fault, RequestRecorder requests, SplittableRandom random) {
        Sender sender =
                (officer, path, body) ->
                        requests.require(
                                "the desk's entry " + body,
                                fault.deadline(),
                                () -> officer.withAttempts(1).post(path, body));
        Function<Duration, Duration> upTo = max -> Duration.ofNanos(random.nextLong(max.toNanos()));
        for (int i = 0; i < late.size(); i++) {
            SignedIn member = late.get(i);
            Instant arrival =
                    i % 2 == 0
                            ? fault.start().minus(upTo.apply(RUSH))
                            : fault.start().plus(upTo.apply(fault.length()));
            runAt(arrival, requests, () -> checkIn(member, sender));
        }
        runAt(
                fault.start().plus(upTo.apply(fault.length())),
                requests,
                () -> enterProxy(lateGiver, sender));
    }

    void awaitLateMembers() {
        threads.close();
    }

    Admission admission(SignedIn member) {
        if (acknowledged.contains(new JournalLine("IN", member.id()))) {
            return Admission.ADMITTED;
        }
        return late.contains(member) ? Admission.PENDING : Admission.REFUSED;
    }

    /** The lines that the journal must have. */
    Set<JournalLine> acknowledged() {
        return Set.copyOf(acknowledged);
    }

    private void checkIn(SignedIn member, Sender sender) {
        Map<String, ?> entry = Map.of("kind", "IN", "memberId", member.id());
        if (sender.post(secretary, floor + "/journal", entry).isPresent()) {
            acknowledged.add(new JournalLine("IN", member.id()));
            if (acknowledged.contains(new JournalLine("PROXY", member.id()))) {
                acknowledged.add(new JournalLine("PROXY_ENDED", member.id()));
            }
        }
    }

    /** The secretary enters a proxy for the first member, and the chair confirms it. */
    private void enterProxy(SignedIn giver, Sender sender) {
        Map<String, ?> entry =
                Map.of("kind", "PROXY", "memberId", giver.id(), "holderId", early.getFirst().id());
        sender.post(secretary, floor + "/journal", entry)
                .map(desk -> Map.of("numbers", List.of(proxyNumber(desk, giver))))
                .flatMap(numbers -> sender.post(chair, floor + "/confirmations", numbers))
                .ifPresent(_ -> acknowledged.add(new JournalLine("PROXY", giver.id())));
    }

    private static JsonNode proxyNumber(Reply desk, SignedIn giver) {
        return desk.json()
                .path("proxies")
                .valueStream()
                .filter(proxy -> proxy.path("memberId").asText().equals(giver.id().toString()))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no such proxy in " + desk.body()))
                .required("number");
    }

    private void runAt(Instant time, RequestRecorder requests, Runnable entry) {
        threads.execute(() -> {
            try {
                Thread.sleep(Duration.between(Instant.now(), time));
                entry.run();
            } catch (InterruptedException | RuntimeException e) {
                requests.addProblem("the desk has stopped: " + e);
            }
        });
    }
}
