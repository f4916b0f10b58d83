package com.rechain.dao.e2e.budget;

import static com.rechain.dao.e2e.budget.VisitRoutes.MEETINGS;
import static com.rechain.dao.e2e.budget.VisitRoutes.OTHERS;
import static com.rechain.dao.e2e.budget.VisitRoutes.PERSONAL;
import static com.rechain.dao.e2e.budget.VisitRoutes.SHARED;
import static com.rechain.dao.e2e.budget.VisitRoutes.STREAM;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.devstack.fleet.ServiceInstance;
import com.rechain.dao.e2e.support.Community;
import com.rechain.dao.e2e.support.Platform;
import com.rechain.dao.e2e.support.Suite;
import com.rechain.dao.e2e.support.Vote;
import com.rechain.dao.e2e.support.Waiting;
import com.rechain.dao.services.ServiceName;
import com.rechain.dao.test.folder.DaoRoot;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * The budgets of requests, as {@code docs/budgets.md} has them. The counts go to {@code
 * target/budgets.txt}.
 */
@Isolated
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class BudgetIT {
    private static final Path REPORT = Path.of("target", "budgets.txt");
    private static final Duration UNSEEN = Duration.ofSeconds(31);
    private static final Duration IDLE = Duration.ofSeconds(20);

    private final Map<String, String> paths = new HashMap<>();
    private Club club;
    private WorkCounter counter;
    private Work idle;

    /** Each instance has answered three members, who then stay away. */
    @BeforeAll
    void aClubThatWasUsed() throws Exception {
        Files.deleteIfExists(REPORT);
        club = Club.of(40);
        Stream.concat(SHARED.stream(), PERSONAL.keySet().stream())
                .forEach(route -> paths.put(route, club.path(route)));
        paths.put(MEETINGS, club.path(MEETINGS));
        counter = new WorkCounter();
        // Until the last changes have reached every replica and cache.
        Waiting.until(
                () -> count(() -> readEverywhere(SHARED)).about(club.ids()),
                work -> work.threads() == 0);
        readEverywhere(PERSONAL.keySet());
        Thread.sleep(Duration.ofSeconds(3));
        readEverywhere(paths.keySet());
        idle = counter.all(() -> Thread.sleep(IDLE));
        Thread.sleep(UNSEEN.minus(IDLE));
    }

    @AfterAll
    void stopCounting() throws Exception {
        counter.close();
    }

    @Test
    @Order(1)
    void readsThatAllMembersShareTakeNothingButMemory() throws IOException {
        Work work =
                count(() ->
                                SHARED.forEach(route ->
                                        club.member(0).api().get(paths.get(route)).orFail()))
                        .about(club.ids());

        report("all shared reads", work);
        assertThat(
                        List.of(
                                work.statements().size(),
                                work.redis().size(),
                                (int) work.calls(),
                                (int) work.threads()))
                .as("statements, Redis, calls and threads of %s", work)
                .containsOnly(0);
    }

    @Test
    @Order(1)
    void aMembersMeetingsTakeNoStatement() throws IOException {
        Work work =
                count(() -> club.member(0).api().get(paths.get(MEETINGS)).orFail())
                        .about(club.ids());

        report(MEETINGS, work);
        assertThat(List.of(work.statements().size(), work.redis().size(), (int) work.calls()))
                .as("statements, Redis and calls of %s", work)
                .containsOnly(0);
    }

    @Test
    @Order(2)
    void personalReadsTakeOneStatementOnAReplica() throws IOException {
        for (Map.Entry<String, Integer> route : new TreeMap<>(PERSONAL).entrySet()) {
            Work work =
                    count(() -> club.member(1).api().get(paths.get(route.getKey())).orFail())
                            .about(club.ids());

            report(route.getKey(), work);
            assertRead(work, route.getValue());
        }
    }

    @Test
    @Order(3)
    void theFirstWatcherOfAVoteReadsItsTallyAndTheirOwnVotesOnAReplica() throws IOException {
        HttpRequest watch =
                HttpRequest.newBuilder(Platform.url().resolve(club.path(STREAM)))
                        .header("Authorization", "Bearer " + club.member(2).accessToken())
                        .build();
        HttpClient client = HttpClient.newHttpClient();
        Work work =
                count(
                                () -> {
                                    try (Stream<String> lines =
                                            client.send(watch, HttpResponse.BodyHandlers.ofLines())
                                                    .body()) {
                                        assertThat(lines.anyMatch(line -> line.startsWith("data:")))
                                                .isTrue();
                                    }
                                })
                        .about(club.ids());
        client.shutdownNow();

        report(STREAM, work);
        assertRead(work, 3 + 2);
    }

    @Test
    @Order(4)
    void moreReadersAddNoWorkOnPrimariesOrRedis() throws IOException {
        Work work =
                count(
                                () -> {
                                    for (int round = 0; round < 3; round++) {
                                        readEverywhere(paths.keySet());
                                    }
                                })
                        .about(club.ids());

        report("nine visits of every page, on each instance", work);
        assertThat(List.of(work.onPrimary(), (long) work.redis().size(), work.calls()))
                .as("%s", work)
                .containsOnly(0L);
    }

    @Test
    @Order(5)
    void aBallotTakesTenStatementsInFourRoundTrips() throws IOException {
        SignedIn voter = club.member(0);

        Work work =
                count(() ->
                                club.open()
                                        .cast(voter, Vote.FOR, UUID.randomUUID().toString())
                                        .orFail())
                        .about(List.of(voter.id()));

        report("a ballot", work);
        assertWrite(work, 10, 1);
        assertThat(work.trips()).as("%s", work).isLessThanOrEqualTo(4);
        assertThat(work.calls()).isZero();
    }

    @Test
    @Order(6)
    void aCommentTakesTwelveStatementsAndTwoCommits() throws IOException {
        Work work =
                count(
                                () -> {
                                    Club.withIdempotencyKey(club.member(1))
                                            .post(
                                                    club.open().path() + "/comments",
                                                    Map.of("body", "I agree."))
                                            .orFail();
                                    counter.await("comment.added.v1", "FROM webhook");
                                    counter.await("comment.added.v1", "DELETE FROM outbox");
                                })
                        .without(statement ->
                                statement.account().startsWith("voting")
                                        || statement.account().startsWith("users"));

        report("a comment", work);
        assertWrite(work, 12, 2);
        assertThat(work.calls()).isZero();
    }

    @Test
    @Order(7)
    void aRefreshTakesOneTransaction() throws IOException {
        Reply signedIn =
                Platform.anyone()
                        .post(
                                "/api/v1/auth/login",
                                Map.of(
                                        "email",
                                        club.member(3).api().get("/api/v1/users/me").text("email"),
                                        "password",
                                        Community.PASSWORD))
                        .orFail();
        ApiClient browser =
                Platform.anyone()
                        .with("Cookie", signedIn.header("Set-Cookie").split(";", 2)[0])
                        .with("Sec-Fetch-Site", "same-origin");

        Work work =
                count(() -> browser.send("POST", "/api/v1/auth/refresh", null).orFail())
                        .only(statement -> statement.text().contains("refresh_token"));

        report("a refresh", work);
        assertWrite(work, 9, 1);
    }

    /** The least of three, because a timer that falls between two steps repeats a part of them. */
    @Test
    @Order(8)
    void writingAndPublishingUntilAllAreToldTakesEightyStatementsAndEightCommits()
            throws IOException {
        Work least =
                Stream.generate(() -> count(() -> Publishing.run(club, counter)))
                        .limit(3)
                        .min(
                                Comparator.comparing(
                                        work -> Publishing.withoutMail(work).statements().size()))
                        .orElseThrow();
        Work work = Publishing.withoutMail(least);

        report("writing and publishing", work);
        report("the same with 41 mails", least);
        assertWrite(work, 80, 8);
    }

    @Test
    void aSecondWithoutRequestsTakesTwentyStatements() throws IOException {
        // As with one instance of each service.
        double perSecond =
                idle.statements().stream()
                                .mapToDouble(statement ->
                                        1.0
                                                / Suite.get().fleet().instances().stream()
                                                        .filter(instance ->
                                                                instance.service()
                                                                        .schema()
                                                                        .filter(schema ->
                                                                                statement
                                                                                        .account()
                                                                                        .startsWith(
                                                                                                schema
                                                                                                        .schemaName()))
                                                                        .isPresent())
                                                        .count())
                                .sum()
                        / IDLE.toSeconds();

        report(
                "%.1f a second without requests; in %d s".formatted(perSecond, IDLE.toSeconds()),
                idle);
        assertThat(perSecond).as("%s", idle).isBetween(1.0, 20.0);
    }

    @Test
    void everyRequestOfAVisitHasABudget() throws IOException {
        Set<String> routes = new HashSet<>();
        new ObjectMapper()
                .readTree(DaoRoot.path().resolve("perf/visits/today.json").toFile())
                .forEach(page ->
                        page.forEach(wave ->
                                wave.forEach(line ->
                                        routes.add(
                                                line.asText()
                                                        .replaceFirst("^(once|later) ", "")))));

        // Pages consist of these routes, and VisitBudgetIT counts how many reach a service.
        routes.removeIf(route -> route.contains("/pages/") || STREAM.startsWith(route));
        assertThat(Stream.of(SHARED, PERSONAL.keySet(), OTHERS).<String>flatMap(Collection::stream))
                .containsAll(routes);
    }

    /**
     * Three members ask every instance of every service, of which all but one service answer 404.
     */
    private void readEverywhere(Collection<String> routes) {
        for (ServiceInstance instance : Suite.get().fleet().instances()) {
            if (instance.service() != ServiceName.GATEWAY
                    && instance.service() != ServiceName.MEDIA_SERVICE) {
                for (int member = 0; member < 3; member++) {
                    ApiClient api = club.member(member).api().at(URI.create(instance.url()));
                    routes.forEach(route -> api.get(paths.get(route)));
                }
            }
        }
    }

    private Work count(WorkCounter.Action action) {
        try {
            return counter.of(action);
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private static void assertRead(Work work, int statements) {
        assertThat(work.statements()).as("%s", work).hasSizeBetween(1, statements);
        assertThat(List.of(work.onPrimary(), (long) work.redis().size(), work.calls()))
                .as("%s", work)
                .containsOnly(0L);
    }

    private static void assertWrite(Work work, int statements, int commits) {
        assertThat(work.statements().size()).as("%s", work).isBetween(1, statements);
        assertThat(work.commits()).as("%s", work).isBetween(1L, (long) commits);
    }

    private static void report(String what, Work work) throws IOException {
        Files.writeString(
                REPORT,
                what + ": " + work + "\n\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }
}
