package com.rechain.dao.perf.bench.suite.visit;

import com.rechain.dao.perf.bench.suite.visit.VisitScript.Line;
import com.rechain.dao.perf.load.LoadResult;
import com.rechain.dao.perf.load.OpenLoop;
import com.rechain.dao.perf.load.PlannedRequest;
import com.rechain.dao.perf.measure.CpuTime;
import com.rechain.dao.perf.platform.Platform;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Measures each route's CPU time per request and process, as members of private spaces. */
final class RouteCosts {
    /** The baseline route, with which the other routes are compared. */
    static final String LIST = "GET /api/v1/proposals?spaceId={space}&sort=newest";

    static final String PUBLISHING = "POST /api/v1/proposals, and publish";

    private static final List<String> EXTRA_ROUTES =
            List.of(
                    "GET /api/v1/spaces/{space}/members",
                    "GET /api/v1/proposals/{proposal}/ballots",
                    "GET /api/v1/proposals/{proposal}/electorate");
    private static final Duration LOAD_TIME = Duration.ofSeconds(3);

    /** Time for the work that follows a write, such as events and the electorate. */
    private static final Duration SETTLE_TIME = Duration.ofMillis(1_500);

    private static final int READ_RATE = 150;
    private static final int WRITE_RATE = 30;
    private static final int PROPOSAL_RATE = 10;

    private final Platform platform;
    private final List<BrowsingMember> people;
    private final BrowsingMember publicSpaceMember;
    private final OpenLoop generator;
    private final Map<String, Cost> costs = new LinkedHashMap<>();
    private final CpuTime idlePerSecond;
    private int turn;

    /** CPU microseconds per request, by process. */
    record Cost(Map<String, Double> micros) {
        double all() {
            return micros.values().stream().mapToDouble(Double::doubleValue).sum();
        }
    }

    /** Measures the platform's idle CPU use first, to subtract it from each route's cost. */
    RouteCosts(Platform platform, List<BrowsingMember> crowd, OpenLoop generator)
            throws InterruptedException {
        this.platform = platform;
        this.generator = generator;
        people = crowd.stream().filter(person -> person.space().isPrivate()).toList();
        publicSpaceMember =
                crowd.stream()
                        .filter(person -> !person.space().isPrivate())
                        .findFirst()
                        .orElseThrow();
        Thread.sleep(SETTLE_TIME);
        CpuTime before = cpu();
        Thread.sleep(LOAD_TIME);
        Map<String, Long> idle = new TreeMap<>(cpu().since(before).nanos());
        idle.replaceAll((_, nanos) -> nanos / LOAD_TIME.toSeconds());
        idlePerSecond = new CpuTime(idle);
    }

    /** Measures the routes of {@code script}, and a few common routes that it does not use. */
    Map<String, Cost> measure(VisitScript script) throws InterruptedException {
        for (String route :
                Stream.of(List.of(LIST), script.routes(), EXTRA_ROUTES)
                        .flatMap(List::stream)
                        .distinct()
                        .toList()) {
            Line line = Line.parse(route);
            boolean isRead = line.method().equals("GET");
            measure(
                    route,
                    isRead ? READ_RATE : WRITE_RATE,
                    () -> requests(nextPerson(), route).of(line, _ -> {}));
        }
        measure(
                LIST + ", public",
                READ_RATE,
                () -> requests(publicSpaceMember, LIST).of(Line.parse(LIST), _ -> {}));
        measure("POST /api/v1/spaces", WRITE_RATE, () -> createSpaceRequest(nextPerson()));
        BrowsingMember owner = nextPerson();
        String small =
                platform.anonymous()
                        .as(owner.token())
                        .post("/api/v1/spaces", newSpaceJson())
                        .orFail()
                        .text("id");
        measure(PUBLISHING, PROPOSAL_RATE, () -> propose(owner, UUID.fromString(small)));
        return costs;
    }

    /** The first load warms up, and the second is measured. */
    private void measure(String route, int rate, Supplier<PlannedRequest> plan)
            throws InterruptedException {
        Duration settleTime = rate == READ_RATE ? Duration.ZERO : SETTLE_TIME;
        generator.run(rate, LOAD_TIME.dividedBy(3), _ -> plan.get());
        Thread.sleep(settleTime);
        long began = System.nanoTime();
        CpuTime before = cpu();
        LoadResult result = generator.run(rate, LOAD_TIME, _ -> plan.get());
        Thread.sleep(settleTime);
        double seconds = (System.nanoTime() - began) / 1e9;
        Map<String, Double> micros = new TreeMap<>();
        cpu().since(before)
                .nanos()
                .forEach((name, nanos) ->
                        micros.put(
                                name,
                                (nanos - seconds * idlePerSecond.nanos().getOrDefault(name, 0L))
                                        / 1e3
                                        / result.sent()));
        Cost cost = new Cost(micros);
        costs.put(route, cost);
        System.out.printf(
                Locale.ROOT, "    %,6.0f µs  %s  %s%n", cost.all(), route, result.statuses());
    }

    private CpuTime cpu() {
        return CpuTime.withoutCompilers(platform.processes());
    }

    private BrowsingMember nextPerson() {
        return people.get(turn++ % people.size());
    }

    static BrowserRequests requests(BrowsingMember person, String route) {
        Visitors.VisitedSpace space = person.space();
        List<UUID> votes = route.endsWith("/result") ? space.closed() : space.open();
        return new BrowserRequests(
                person,
                space,
                votes.get(ThreadLocalRandom.current().nextInt(votes.size())),
                space.listed());
    }

    private static String newSpaceJson() {
        return "{\"slug\":\"s%x\",\"name\":\"Bench\",\"about\":\"Load\",\"visibility\":\"PUBLIC\"}"
                .formatted(System.nanoTime());
    }

    private static PlannedRequest createSpaceRequest(BrowsingMember founder) {
        return requests(founder, "").of("POST", "/api/v1/spaces", newSpaceJson());
    }

    private PlannedRequest propose(BrowsingMember author, UUID spaceId) {
        BrowserRequests requests = requests(author, "");
        return requests.of("POST", "/api/v1/proposals", BrowserRequests.draft(spaceId))
                .andThen(draft ->
                        generator.sendExtra(
                                requests.of("POST", draft.header("Location") + "/publish", "{}")));
    }
}
