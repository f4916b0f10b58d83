package com.rechain.dao.perf.bench.suite.visit;

import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.perf.bench.suite.visit.VisitScript.Line;
import com.rechain.dao.perf.bench.trial.BenchmarkRun;
import com.rechain.dao.perf.bench.trial.FigureCollector;
import com.rechain.dao.perf.bench.trial.FigureTarget;
import com.rechain.dao.perf.bench.trial.MaxRateSearch;
import com.rechain.dao.perf.bench.trial.MixedRequests;
import com.rechain.dao.perf.load.LoadResult;
import com.rechain.dao.perf.load.PlannedRequest;
import com.rechain.dao.perf.measure.Memory;
import com.rechain.dao.perf.measure.PrometheusMetrics;
import com.rechain.dao.perf.platform.LoadTestSpace;
import com.rechain.dao.perf.platform.Sql;
import com.rechain.dao.perf.platform.TemporaryPlatform;
import com.rechain.dao.perf.workload.Photographs;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Measures the project owner's performance targets while all simulated people are active. */
final class HeadlineTargets {
    private static final FigureTarget HEALTH =
            FigureTarget.of("API health check: p95", "ms").atMost(50);
    private static final FigureTarget LOGIN = FigureTarget.of("user login: p95", "ms").atMost(200);
    private static final FigureTarget LIST =
            FigureTarget.of("proposal list: p95", "ms").atMost(300);
    private static final FigureTarget VOTE =
            FigureTarget.of("vote submission: p95", "ms").atMost(400);
    private static final FigureTarget UPLOAD =
            FigureTarget.of("file upload: p95", "ms").atMost(2_000);
    private static final FigureTarget RATE =
            FigureTarget.of("requests per second", "/s").atLeast(1_000);
    private static final FigureTarget CONNECTIONS =
            FigureTarget.of("database connections", "").atMost(100);
    private static final FigureTarget HITS = FigureTarget.of("cache hit rate", "%").atLeast(90);
    private static final FigureTarget ERRORS = FigureTarget.of("error rate", "%").atMost(0.1);
    private static final FigureTarget MEMORY = FigureTarget.of("memory usage", "%").atMost(80);

    static final List<FigureTarget> ALL =
            List.of(HEALTH, LOGIN, LIST, VOTE, UPLOAD, RATE, CONNECTIONS, HITS, ERRORS, MEMORY);

    private static final Duration PROBED = Duration.ofMinutes(1);
    private static final int PAGES_PER_SECOND = (int) PageViews.rate(Visitors.PEOPLE);
    private static final int SECONDS_PER_UPLOAD = 3;
    private static final int REQUESTS_PER_BALLOT = 10;
    private static final double MAX_MILLIS = 300;
    private static final String BALLOT = "PUT /api/v1/proposals/{proposal}/ballot";

    private final BenchmarkRun trial;
    private final Crowd crowd;
    private final TemporaryPlatform platform;
    private final LoadTestSpace space;
    private final List<SignedIn> members;
    private final byte[] photograph = Photographs.shrunken(1);
    private long uploaded;

    HeadlineTargets(BenchmarkRun trial, Crowd crowd) {
        this.trial = trial;
        this.crowd = crowd;
        platform = crowd.platform();
        space = trial.createSpace();
        members = space.registerMembers(20);
    }

    /** Measures response times, hit rate, error rate and memory during a minute of full load. */
    void measureUnderCrowd() throws IOException, InterruptedException {
        List<BrowsingMember> people = crowd.people(Visitors.PEOPLE);
        VisitRound _ =
                crowd.visit("first probes", Visitors.PEOPLE, Crowd.ROUND, n -> probes(n, people));
        List<PrometheusMetrics> before = metrics();
        VisitRound round =
                crowd.visit("with probes", Visitors.PEOPLE, PROBED, n -> probes(n, people));
        List<PrometheusMetrics> after = metrics();

        FigureCollector figures = trial.figures();
        LoadResult result = round.load().result();
        Map.of(HEALTH, "health", LOGIN, "login", LIST, "list", UPLOAD, "upload")
                .forEach((target, kind) ->
                        figures.add(target, result.kind(kind).percentileMillis(95)));
        figures.add(VOTE, round.outcomes().p95().getOrDefault(VisitStatistics.VOTE, Double.NaN));
        long failed = Math.max(result.failed(), round.outcomes().errorCount());
        figures.add(ERRORS, 100.0 * failed / (result.succeeded() + result.failed()));

        double hits = 0;
        double misses = 0;
        for (int i = 0; i < after.size(); i++) {
            PrometheusMetrics grown = after.get(i).since(before.get(i));
            hits += grown.sum("dao_gateway_page_parts_total", "from=\"memory\"");
            hits += grown.sum("dao_cache_get_seconds_count", "outcome=\"hit\"");
            misses += grown.sum("dao_cache_get_seconds_count", "outcome=\"miss\"");
        }
        figures.add(HITS, 100 * hits / (hits + misses));

        long bytes = 0;
        for (long pid : platform.processes().values()) {
            bytes += Memory.proportional(pid);
        }
        figures.add(MEMORY, 100.0 * bytes / Memory.ofMachine("MemTotal"));
        figures.note("all processes take %,d MiB".formatted(bytes >> 20));
    }

    /** Measures the highest rate of lists and ballots, and the peak of database connections. */
    void measureLimits() throws Exception {
        crowd.disconnectAll();
        List<BrowsingMember> people = crowd.people(Visitors.PEOPLE);
        MaxRateSearch search =
                new MaxRateSearch(
                        trial,
                        "lists and ballots",
                        platform.gateway(),
                        500,
                        MAX_MILLIS,
                        n ->
                                request(
                                        people.get((int) (n % people.size())),
                                        n % REQUESTS_PER_BALLOT == 0 ? BALLOT : RouteCosts.LIST));
        for (int round = 0; round < trial.roundCount(); round++) {
            trial.figures().add(RATE, search.findHighestRate());
        }
        long primary = Sql.on(platform.backing().primary()).maxUsedConnections();
        long replica = Sql.on(platform.backing().replica()).maxUsedConnections();
        trial.figures().add(CONNECTIONS, (double) (primary + replica));
    }

    /** The probes to send with the n-th page: each kind once a second, uploads less often. */
    private List<PlannedRequest> probes(long n, List<BrowsingMember> people) {
        long second = n / PAGES_PER_SECOND;
        SignedIn member = members.get((int) (second % members.size()));
        return switch ((int) (n % PAGES_PER_SECOND)) {
            case 0 -> List.of(PlannedRequest.get("/health").ofKind("health"));
            case 40 -> List.of(MixedRequests.login(member).ofKind("login"));
            case 80 ->
                    List.of(
                            request(people.get((int) (second + 1)), RouteCosts.LIST)
                                    .ofKind("list"));
            case 120 -> second % SECONDS_PER_UPLOAD == 0 ? List.of(upload(member)) : List.of();
            default -> List.of();
        };
    }

    private PlannedRequest upload(SignedIn member) {
        return PlannedRequest.upload(
                        "/api/v1/uploads?name=photograph&spaceId=" + space.id(),
                        member.accessToken(),
                        "image/jpeg",
                        Photographs.numbered(photograph, uploaded++))
                .ofKind("upload");
    }

    private static PlannedRequest request(BrowsingMember person, String route) {
        return RouteCosts.requests(person, route).of(Line.parse(route), _ -> {});
    }

    private List<PrometheusMetrics> metrics() throws IOException, InterruptedException {
        List<PrometheusMetrics> all = new ArrayList<>();
        for (URI management : platform.management().values()) {
            all.add(PrometheusMetrics.of(management));
        }
        return all;
    }
}
