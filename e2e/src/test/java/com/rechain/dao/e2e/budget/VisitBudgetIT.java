package com.rechain.dao.e2e.budget;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.devstack.fleet.ServiceInstance;
import com.rechain.dao.e2e.support.Community;
import com.rechain.dao.e2e.support.PageParts;
import com.rechain.dao.e2e.support.Suite;
import com.rechain.dao.e2e.support.Vote;
import com.rechain.dao.e2e.support.Waiting;
import com.rechain.dao.services.ServiceName;
import com.rechain.dao.test.folder.DaoRoot;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * The budgets of a whole visit, as {@code docs/budgets.md} has them. The web app's journeys hold
 * that it sends the requests of {@code perf/visits/today.json}.
 */
@Isolated
class VisitBudgetIT {
    private static final List<String> ROUND =
            List.of("start", "space", "proposal", "vote", "result");
    private static final int ROUNDS_OF_A_TAB = 5;
    private static final double PAGES = 20;
    private static final double COMMENTS = ROUNDS_OF_A_TAB / 25.0;

    /**
     * The gateway serves vote summaries for a second even if they are outdated, and then fetches
     * them again. So a shorter time without a fetch does not show that the set-up has settled.
     */
    private static final Duration LONGER_THAN_FIGURES_LAG = Duration.ofSeconds(2);

    private static Map<String, List<List<String>>> script;
    private static Club club;

    private final ServiceInstance gateway = Suite.get().fleet().of(ServiceName.GATEWAY).getFirst();

    private record Counts(double sent, double reaching) {}

    @BeforeAll
    static void aClub() throws IOException {
        script =
                new ObjectMapper()
                        .readValue(
                                DaoRoot.path().resolve("perf/visits/today.json").toFile(),
                                new TypeReference<>() {});
        club = Club.of(12);
    }

    @Test
    void aPageTakesTwoRequestsOfWhichOneReachesAService() {
        Waiting.untilSteady(
                LONGER_THAN_FIGURES_LAG,
                () -> fetchedForTheSpace(club.member(0)),
                fetched -> fetched == 0);

        Counts first = tab(club.member(1));

        System.out.printf(
                "A page: %.2f requests, %.2f reach a service%n",
                first.sent() / PAGES, first.reaching() / PAGES);
        assertThat(first.sent() / PAGES).as("requests for a page").isBetween(1.0, 2.2);
        assertThat(first.reaching() / PAGES).as("reaching a service").isBetween(0.5, 1.1);
    }

    @Test
    void fromAMailThroughAVoteTakesFourRequests() {
        assertThat(lines("mail", true).size() + lines("vote", true).size()).isLessThanOrEqualTo(4);
    }

    @Test
    void fortyBallotsASecondShareTheirCommits() throws Exception {
        // Enough votes to keep both writers of an instance busy.
        Community community = Community.of(12);
        List<Vote> votes =
                Stream.generate(() -> community.openVote(Duration.ofDays(1))).limit(8).toList();
        URI voting =
                URI.create(Suite.get().fleet().of(ServiceName.VOTING_SERVICE).getFirst().url());
        int ballots = 240;

        try (WorkCounter counter = new WorkCounter()) {
            Work work =
                    counter.of(() -> castEvery25Millis(ballots, votes, voting))
                            .only(statement -> statement.text().contains("INTO ballot_revision"));

            System.out.printf("%d commits for %d ballots%n", work.commits(), ballots);
            assertThat((double) work.commits() / ballots).isBetween(0.01, 0.4);
        }
    }

    private static void castEvery25Millis(int ballots, List<Vote> votes, URI voting)
            throws Exception {
        Random random = new Random(1);
        List<Future<Reply>> answers = new ArrayList<>();
        List<ApiClient> voters =
                votes.getFirst().community().members().stream()
                        .map(one -> one.api().at(voting))
                        .toList();
        int[] choices = new int[voters.size() * votes.size()];
        long began = System.nanoTime();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int n = 0; n < ballots; n++) {
                ApiClient voter = voters.get(n % voters.size());
                int vote = random.nextInt(votes.size());
                int choice = 1 + choices[n % voters.size() * votes.size() + vote]++ % 3;
                LockSupport.parkNanos(began + n * 25_000_000L - System.nanoTime());
                answers.add(
                        threads.submit(() ->
                                voter.put(
                                        votes.get(vote).path() + "/ballot",
                                        Map.of("choice", choice))));
            }
        }
        for (Future<Reply> answer : answers) {
            answer.get().orFail();
        }
    }

    /** How many parts the gateway fetches for the pages of the space and of its two votes. */
    private long fetchedForTheSpace(SignedIn member) {
        long before = PageParts.fetchedBy(gateway);
        for (String step : List.of("space", "proposal", "result")) {
            lines(step, false).stream()
                    .filter(line -> line.contains("/pages/"))
                    .forEach(line -> member.api().get(club.path(line, step)).orFail());
        }
        return PageParts.fetchedBy(gateway) - before;
    }

    /**
     * Twenty pages, after which the app is loaded anew. Only pages are sent, so that nothing
     * changes: every other request reaches a service.
     */
    private Counts tab(SignedIn member) {
        long before = PageParts.fetchedBy(gateway);
        double pages = 0;
        double others = COMMENTS;
        for (int round = 0; round < ROUNDS_OF_A_TAB; round++) {
            for (String step : ROUND) {
                for (String line : lines(step, round == 0)) {
                    if (line.contains("/pages/")) {
                        pages++;
                        Reply page = member.api().get(club.path(line, step)).orFail();
                        assertThat(page.json().path("missing")).isEmpty();
                    } else {
                        others++;
                    }
                }
            }
        }
        return new Counts(pages + others, PageParts.fetchedBy(gateway) - before + others);
    }

    private static List<String> lines(String step, boolean isNewTab) {
        return script.get(step).stream()
                .flatMap(List::stream)
                .filter(line -> !line.startsWith(isNewTab ? "later " : "once "))
                .toList();
    }
}
