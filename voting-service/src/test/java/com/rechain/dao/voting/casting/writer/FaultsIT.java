package com.rechain.dao.voting.casting.writer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rechain.dao.devstack.backing.BackingServer;
import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.platform.storage.announce.Announcements;
import com.rechain.dao.platform.storage.replica.monitor.HeartbeatMonitor;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.test.event.KafkaProbe;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.voting.casting.writer.decision.BallotRecorded;
import com.rechain.dao.voting.casting.writer.queue.BallotWriter;
import com.rechain.dao.voting.casting.writer.queue.TestWriters;
import com.rechain.dao.voting.support.Ledger;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.VoterClient;
import com.rechain.dao.voting.support.Votes;
import io.agroal.api.AgroalDataSource;
import io.quarkus.agroal.DataSource;
import io.quarkus.test.junit.QuarkusMock;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Votes while the database, Redis or Kafka is not available: no acknowledged ballot is lost. */
@QuarkusTest
class FaultsIT {
    private static final Duration RESTART = Duration.ofMinutes(5);
    private static final List<String> READS =
            List.of("/tally", "/ballots", "/electorate", "/ballot");

    FakeUserService users;
    BackingServices backing;

    @Inject Votes votes;
    @Inject Ledger ledger;
    @Inject HeartbeatMonitor monitor;
    @Inject Announcements announcements;
    @Inject TestWriters writers;
    @Inject AgroalDataSource primaryPool;

    @Inject
    @DataSource("replica")
    AgroalDataSource replicaPool;

    @ConfigProperty(name = "quarkus.datasource.jdbc.acquisition-timeout")
    Duration usualAcquisitionTimeout;

    private List<VoterClient> voters;
    private Proposal proposal;
    private BallotWriter writer;

    @BeforeEach
    void aVoteWithTheTimeLimitsOfProduction() {
        writer = writers.start(Duration.ofMillis(900));
        QuarkusMock.installMockForType(writer, BallotWriter.class);
        setAcquisitionTimeout(Duration.ofMillis(800));

        FakeSpace space = users.aSpace();
        voters = IntStream.range(0, 16).mapToObj(_ -> VoterClient.of(space.aMember(2))).toList();
        proposal = votes.open(Proposal.running(space.id()));
        cast(voters.getFirst(), 1);
    }

    /** Later tests use the same service, so the replica and Redis must be connected again. */
    @AfterEach
    void restoreTheLimitsAndAwaitRecovery() throws InterruptedException {
        setAcquisitionTimeout(usualAcquisitionTimeout);
        writers.stop(writer);
        Instant now = Instant.now();
        Votes.await(() -> monitor.state().hasAppliedUpTo(now));
        Votes.await(() -> announcements.lease().holds());
    }

    private void setAcquisitionTimeout(Duration timeout) {
        for (AgroalDataSource pool : List.of(primaryPool, replicaPool)) {
            pool.getConfiguration().connectionPoolConfiguration().setAcquisitionTimeout(timeout);
        }
    }

    /** Sends a ballot again that timed out on a slow machine, as clients do. */
    private void cast(VoterClient voter, int choice) {
        Votes.await(() -> voter.cast(proposal, choice).statusCode() / 100 == 2);
    }

    @Test
    void withThePrimaryAwayABallotIsRefusedWithinASecondReadsGoOnAndItCanBeSentAgain() {
        // The replica cannot serve what it has not received yet.
        Instant now = Instant.now();
        Votes.await(() -> monitor.state().hasAppliedUpTo(now));
        BackingServer primary = backing.primary().server();
        primary.kill();
        try {
            long start = System.nanoTime();
            Response refused = voters.get(1).cast(proposal, 2, "a-key");
            Duration took = Duration.ofNanos(System.nanoTime() - start);

            assertThat(refused.statusCode()).isEqualTo(503);
            assertThat(refused.header("Retry-After")).isEqualTo("1");
            assertThat(refused.<String>path("code")).isEqualTo("unavailable");
            assertThat(took).isLessThan(Duration.ofMillis(1500));
            assertThat(READS).allMatch(this::isRead);
        } finally {
            primary.start();
            primary.awaitReady(RESTART);
        }
        Votes.await(() -> voters.get(1).cast(proposal, 2, "a-key").statusCode() / 100 == 2);
        voters.get(1).cast(proposal, 2, "a-key").then().statusCode(200);
        assertThat(ledger.currentBallots(proposal.id())).isEqualTo(2);
    }

    @Test
    void aVoterWhoDisconnectsCausesNoErrorLog() throws IOException {
        Queue<String> errors = new ConcurrentLinkedQueue<>();
        Handler listening = new Errors(errors);
        Logger.getLogger("").addHandler(listening);
        BackingServer primary = backing.primary().server();
        primary.pause();
        try (Socket impatient = new Socket("127.0.0.1", RestAssured.port)) {
            impatient.setSoTimeout(300);
            impatient.getOutputStream().write(request(voters.get(2)));
            assertThatThrownBy(() -> impatient.getInputStream().read())
                    .isInstanceOf(SocketTimeoutException.class);
        } finally {
            primary.resume();
        }
        cast(voters.get(3), 1);
        Logger.getLogger("").removeHandler(listening);

        assertThat(errors).isEmpty();
    }

    private byte[] request(VoterClient voter) {
        return """
        PUT /api/v1/proposals/%s/ballot HTTP/1.1\r
        Host: localhost\r
        Authorization: Bearer %s\r
        Content-Type: application/json\r
        Content-Length: 12\r
        \r
        {"choice":1}\
        """
                .formatted(proposal.id(), voter.token())
                .getBytes(StandardCharsets.US_ASCII);
    }

    /** Collects the log lines with level ERROR. */
    private static final class Errors extends Handler {
        private final Queue<String> messages;

        Errors(Queue<String> messages) {
            this.messages = messages;
        }

        @Override
        public void publish(LogRecord line) {
            if (line.getLevel().intValue() >= Level.SEVERE.intValue()) {
                messages.add(line.getLoggerName() + ": " + line.getMessage());
            }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }

    @Test
    void killingThePrimaryMidTrafficLosesNothingThatWasAcknowledged() throws InterruptedException {
        Map<UUID, Integer> acknowledged = new ConcurrentHashMap<>();
        AtomicInteger unexpected = new AtomicInteger();
        AtomicBoolean stop = new AtomicBoolean();
        AtomicInteger answered = new AtomicInteger();

        try (ExecutorService clients = Executors.newFixedThreadPool(voters.size())) {
            voters.forEach(voter ->
                    clients.execute(() -> {
                        for (int i = 0; !stop.get(); i++) {
                            Response answer = voter.cast(proposal, 1 + i % 3);
                            answered.incrementAndGet();
                            if (answer.statusCode() / 100 == 2) {
                                acknowledged.put(voter.userId(), answer.path("revision"));
                            } else if (answer.statusCode() != 503) {
                                unexpected.incrementAndGet();
                            }
                        }
                    }));
            try {
                awaitMore(answered, 200);
                backing.primary().server().kill();
                awaitMore(answered, 50);
                backing.primary().server().start();
                backing.primary().server().awaitReady(RESTART);
                int before = acknowledged.values().stream().mapToInt(Integer::intValue).sum();
                Votes.await(() ->
                        acknowledged.values().stream().mapToInt(Integer::intValue).sum()
                                > before + 200);
            } finally {
                // Closing the pool waits for the clients.
                stop.set(true);
            }
        }

        assertThat(unexpected).hasValue(0);
        assertThat(ledger.counters(proposal.id())).isEqualTo(ledger.recount(proposal.id()));
        assertThat(ledger.currentBallots(proposal.id())).isEqualTo(voters.size());
        for (VoterClient voter : voters) {
            int stored = voter.get("/ballot", proposal).path("revision");
            assertThat(stored).isGreaterThanOrEqualTo(acknowledged.get(voter.userId()));
        }
    }

    @Test
    void votesGoOnWithoutRedisAndWithoutKafkaAndTheEventsFollow() {
        backing.redis().kill();
        backing.kafka().kill();
        try {
            for (VoterClient voter : voters.subList(1, 8)) {
                cast(voter, 2);
            }
            voters.getFirst().get("/tally", proposal).then().statusCode(200);
            voters.getFirst().get("/ballots", proposal).then().statusCode(200);
        } finally {
            backing.redis().start();
            backing.kafka().start();
            backing.redis().awaitReady(RESTART);
            backing.kafka().awaitReady(RESTART);
        }

        // Delivery is at least once and in order: without repeated events, the order is that of the
        // votes.
        Votes.await(() -> announcedVoters().size() == 8);
        assertThat(announcedVoters())
                .containsExactlyElementsOf(
                        voters.subList(0, 8).stream().map(VoterClient::userId).toList());
    }

    private boolean isRead(String path) {
        return voters.getFirst().get(path, proposal).statusCode() == 200;
    }

    private List<UUID> announcedVoters() {
        return new KafkaProbe(backing)
                .all("voting-events", this::isOurBallot).stream()
                        .map(event -> StrictJson.parse(event.value()).orElseThrow())
                        .map(event -> UUID.fromString(event.get("voterId").textValue()))
                        .distinct()
                        .toList();
    }

    private boolean isOurBallot(ConsumerRecord<String, String> event) {
        return KafkaProbe.type(event).equals(BallotRecorded.TYPE)
                && event.key().equals(proposal.id().toString());
    }

    private static void awaitMore(AtomicInteger answered, int more) {
        int until = answered.get() + more;
        Votes.await(() -> answered.get() >= until);
    }
}
