package com.rechain.dao.perf.bench.suite.visit;

import com.rechain.dao.perf.bench.suite.visit.RouteCosts.Cost;
import com.rechain.dao.perf.bench.trial.MaxRateSearch;
import com.rechain.dao.perf.bench.trial.MeasuredLoad;
import com.rechain.dao.perf.bench.trial.Trial;
import com.rechain.dao.perf.capacity.VisitCost;
import com.rechain.dao.perf.load.OpenLoop;
import com.rechain.dao.perf.load.PlannedRequest;
import com.rechain.dao.perf.measure.CpuTime;
import com.rechain.dao.perf.platform.TemporaryPlatform;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A platform with visitors, and the loads that they put on it. */
final class VisitedPlatform {
    private static final Duration ROUND = Duration.ofSeconds(20);
    private static final Duration EVENING = Duration.ofMinutes(1);

    /** A quarter of the pages has a stream, so that a fifth of the people is watching. */
    private static final Duration WATCHED = Duration.ofSeconds(24);

    private static final Duration STRETCH = Duration.ofSeconds(10);
    private static final int STRETCHES = 15;
    private static final int FIRST_CROWD = 300;
    private static final double BUSY = 0.9;
    private static final double GROWTH = 1.25;
    private static final double FIRST_LISTS = 200;
    private static final double MAX_LIST_MILLIS = 200;

    private final Trial trial;
    private final TemporaryPlatform platform;
    private final VisitScript script;
    private final Visitors visitors;

    /** The time of all loads of {@link #visits}. */
    private Duration visited = Duration.ZERO;

    /**
     * The results of one load.
     *
     * @param p95 milliseconds by step
     * @param errors by status and route
     * @param cpu without the compilers
     */
    record Round(
            MeasuredLoad load, Map<String, Double> p95, Map<String, Integer> errors, CpuTime cpu) {
        double millisPerPage() {
            return cpu.microsPer(load.result().sent()) / 1e3;
        }
    }

    /** Fills {@code platform}, which must be that of {@code trial}. */
    VisitedPlatform(Trial trial, TemporaryPlatform platform, VisitScript script)
            throws SQLException, InterruptedException {
        this.trial = trial;
        this.platform = platform;
        this.script = script;
        visitors = Visitors.seed(platform.databases());
        visitors.callVote(platform.anonymous());
    }

    /**
     * Lets more and more people come, as long as the machine bears them. Returns how many it then
     * bears with room to spare, in hundreds and at most all.
     */
    int warmUp() {
        int crowd = FIRST_CROWD;
        double bearable = crowd;
        for (int i = 0; i < STRETCHES; i++) {
            Round round = visits("warm-up", crowd, STRETCH);
            double busy = round.load().busy();
            // The compilers give way to requests.
            bearable = crowd * BUSY / (busy * (1 - round.load().compiling() / 2));
            boolean isOverloaded = round.p95().values().stream().anyMatch(millis -> millis > 2_000);
            crowd =
                    Math.clamp(
                            (int) (isOverloaded ? crowd * 0.7 : Math.min(bearable, crowd * GROWTH)),
                            FIRST_CROWD,
                            Visitors.PEOPLE);
        }
        return Math.clamp(
                (int) (Math.min(bearable, Visitors.PEOPLE * 2) * 0.8 / 100) * 100,
                FIRST_CROWD,
                Visitors.PEOPLE);
    }

    /** Lets a crowd grow in steps, because a person's first pages cost the most. */
    void grow(int from, int to) {
        for (double crowd = from; crowd < to; ) {
            crowd = Math.min(to, crowd * GROWTH);
            Round _ = visits("arriving", (int) crowd, VisitCost.PAUSE);
        }
    }

    /** The highest rate of lists for members of private spaces, in each round. */
    List<Double> lists() {
        VisitScript.Line list = VisitScript.Line.parse(RouteCosts.LIST);
        List<PlannedRequest> lists =
                visitors.signedIn(platform.anonymous(), FIRST_CROWD).stream()
                        .filter(person -> person.space().isPrivate())
                        .map(person ->
                                RouteCosts.requests(person, RouteCosts.LIST).of(list, _ -> {}))
                        .toList();
        MaxRateSearch search =
                new MaxRateSearch(
                        trial,
                        "lists",
                        platform.gateway(),
                        FIRST_LISTS,
                        MAX_LIST_MILLIS,
                        n -> lists.get((int) (n % lists.size())));
        return Stream.generate(search::highestHeld).limit(trial.roundCount()).toList();
    }

    /** The rounds of the trial, with so many people. */
    List<Round> rounds(int crowd) throws Exception {
        List<Round> rounds = new ArrayList<>();
        try (OpenLoop generator = generator(WATCHED)) {
            Visits visits =
                    new Visits(visitors.signedIn(platform.anonymous(), crowd), script, generator);
            generator.connect(crowd);
            Supplier<MeasuredLoad> load =
                    () ->
                            trial.load(
                                    crowd + " people",
                                    generator,
                                    Visits.rate(crowd),
                                    ROUND,
                                    _ -> visits.nextPage());
            // Until the streams are open.
            round(visits, Visits.PAGES, load);
            trial.rounds(_ -> rounds.add(round(visits, Visits.PAGES, load)));
        }
        return rounds;
    }

    /** One round with all people. */
    Round everyone() {
        return visits("everyone", Visitors.PEOPLE, VisitCost.PAUSE);
    }

    /** The minute in which all people follow the mail about a new vote. */
    Round evening() {
        List<Person> people = visitors.signedIn(platform.anonymous(), Visitors.PEOPLE);
        UUID vote = visitors.callVote(platform.anonymous());
        try (OpenLoop generator = generator(WATCHED)) {
            Visits visits = new Visits(people, script, generator);
            double rate = (double) people.size() / EVENING.toSeconds();
            return round(
                    visits,
                    List.of("mail"),
                    () ->
                            trial.load(
                                    "evening",
                                    generator,
                                    rate,
                                    EVENING,
                                    n -> visits.fromMail(n, visitors.everyone(), vote)));
        }
    }

    /** The cost of a page by process with so many people; empty if requests failed. */
    Optional<VisitCost> cost(int crowd) throws IOException, InterruptedException {
        visitors.signedIn(platform.anonymous(), crowd);
        PageCosts costs = new PageCosts(platform);
        Round round = visits("cost of a page", crowd, VisitCost.PAUSE);
        return round.errors().isEmpty() ? Optional.of(costs.of(round, crowd)) : Optional.empty();
    }

    /** The cost of each route. */
    Map<String, Cost> routes() throws InterruptedException {
        try (OpenLoop generator = generator(Duration.ZERO)) {
            return new RouteCosts(
                            platform,
                            visitors.signedIn(platform.anonymous(), FIRST_CROWD),
                            generator)
                    .measure(script);
        }
    }

    private Round visits(String what, int crowd, Duration time) {
        try (OpenLoop generator = generator(WATCHED)) {
            Visits visits =
                    new Visits(visitors.signedIn(platform.anonymous(), crowd), script, generator);
            // A short load reaches only a part of the crowd, so the next goes on with the others.
            visits.beginWith((int) (visited.toSeconds() * Visits.rate(crowd)) % crowd);
            visited = visited.plus(time);
            return round(
                    visits,
                    Visits.PAGES,
                    () ->
                            trial.load(
                                    what,
                                    generator,
                                    Visits.rate(crowd),
                                    time,
                                    _ -> visits.nextPage()));
        }
    }

    private OpenLoop generator(Duration watched) {
        OpenLoop generator = new OpenLoop(platform.gateway());
        generator.relax();
        generator.watchStreamsFor(watched);
        return generator;
    }

    private Round round(Visits visits, List<String> pages, Supplier<MeasuredLoad> load) {
        visits.reset();
        CpuTime before = CpuTime.withoutCompilers(platform.processes());
        MeasuredLoad loaded = load.get();
        CpuTime used = CpuTime.withoutCompilers(platform.processes()).since(before);
        Map<String, Double> p95 = new LinkedHashMap<>();
        Stream.concat(pages.stream(), Stream.of("vote"))
                .forEach(step -> p95.put(step, visits.p95(step)));
        return new Round(loaded, p95, visits.errors(), used);
    }
}
