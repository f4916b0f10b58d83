package com.rechain.dao.perf.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.devstack.launch.Await;
import com.rechain.dao.perf.chaos.ChaosVote.Admission;
import com.rechain.dao.perf.check.reconcile.BallotAttempt;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpHeaders;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ChaosVotersTest {
    /** Answers the reads of the voters with 503, which is an error but no problem. */
    private final HttpServer reads =
            HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);

    ChaosVotersTest() throws IOException {
        reads.createContext(
                "/",
                exchange -> {
                    exchange.sendResponseHeaders(503, -1);
                    exchange.close();
                });
        reads.start();
    }

    @AfterEach
    void stopServer() {
        reads.stop(0);
    }

    @Test
    void refusingAnAdmittedVoterIsAProblem() {
        assertThat(vote(Admission.ADMITTED, 403, false).requests().problems())
                .isNotEmpty()
                .allMatch(problem -> problem.contains("is valid but was refused"));
    }

    @Test
    void onlyAcceptingAnAbsentVoterIsAProblem() {
        assertThat(vote(Admission.REFUSED, 403, false).requests().problems()).isEmpty();
        assertThat(vote(Admission.REFUSED, 200, false).requests().problems())
                .isNotEmpty()
                .allMatch(problem -> problem.endsWith("is invalid but was accepted"));
    }

    @Test
    void onlyASequentialVoterWaitsForTheOutcomeOfABallot() {
        assertThat(vote(Admission.ADMITTED, 503, true).ballots()).hasSize(1);
        assertThat(vote(Admission.ADMITTED, 503, false).ballots()).hasSizeGreaterThan(1);
    }

    /** Lets one voter send some requests, and answers each ballot with this status. */
    private ChaosVoters vote(Admission admission, int status, boolean isSequential) {
        ApiClient api =
                ApiClient.of(URI.create("http://127.0.0.1:" + reads.getAddress().getPort()));
        List<SignedIn> voter = List.of(new SignedIn(UUID.randomUUID(), "ada", "token", api));
        ChaosVoters voters =
                new ChaosVoters(
                        new FakeVote(UUID.randomUUID(), voter, admission, status, isSequential),
                        api);
        voters.start(500, new SplittableRandom(1));
        boolean hasVoted =
                Await.until(Duration.ofMinutes(1), () -> voters.requests().operations() >= 10);
        voters.stop();
        assertThat(hasVoted).isTrue();
        return voters;
    }

    private record FakeVote(
            UUID proposal, List<SignedIn> voters, Admission ofAll, int status, boolean isSequential)
            implements ChaosVote {
        @Override
        public String kind() {
            return "fake";
        }

        @Override
        public Admission admission(SignedIn voter) {
            return ofAll;
        }

        @Override
        public Reply cast(SignedIn voter, BallotAttempt ballot, int attempts) {
            return new Reply("PUT", status, HttpHeaders.of(Map.of(), (_, _) -> true), "{}");
        }
    }
}
