package com.rechain.dao.voting.casting.writer.queue;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.storage.sql.ShardSlot;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.statement.StatementLog;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.ballot.Ballots;
import com.rechain.dao.voting.box.ballot.CastOutcome;
import com.rechain.dao.voting.support.Ledger;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.Votes;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Writes ballots of many proposals at once, with as many writers as shards and with fewer. With
 * fewer, a batch may contain several shards: it is refused, halved, and written in parts.
 */
@QuarkusTest
class WriterCountIT {
    private static final int MEMBERS = 25;

    FakeUserService users;

    @Inject Votes votes;
    @Inject Ledger ledger;
    @Inject Clock clock;
    @Inject TestWriters testWriters;

    /** This test provokes refused statements on purpose, so they are not recorded. */
    @BeforeEach
    void keepNoStatements() {
        System.setProperty(StatementLog.PAUSED, "true");
    }

    @AfterEach
    void keepStatementsAgain() {
        System.clearProperty(StatementLog.PAUSED);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void everyBallotIsWrittenOnceWhateverTheWriters(int writers) throws Exception {
        FakeSpace space = users.aSpace();
        List<UUID> members = Stream.generate(() -> space.aMember(7)).limit(MEMBERS).toList();
        List<Proposal> proposals =
                Stream.generate(() -> votes.open(Proposal.running(space.id()))).limit(6).toList();
        // The deadline leaves enough time to halve batches.
        BallotWriter writer = testWriters.start(writers, Duration.ofSeconds(10));
        List<CastOutcome> outcomes = castAll(writer, proposals, members);
        testWriters.stop(writer);

        assertThat(outcomes)
                .hasSize(6 * MEMBERS)
                .allMatch(outcome -> outcome instanceof CastOutcome.Accepted);
        for (Proposal proposal : proposals) {
            assertThat(ledger.currentBallots(proposal.id()))
                    .as("lane %d", ShardSlot.of(proposal.id()))
                    .isEqualTo(MEMBERS);
            assertThat(ledger.counters(proposal.id())).isEqualTo(ledger.recount(proposal.id()));
        }
    }

    private List<CastOutcome> castAll(
            BallotWriter writer, List<Proposal> proposals, List<UUID> members) throws Exception {
        List<Callable<CastOutcome>> calls = new ArrayList<>();
        for (UUID member : members) {
            for (Proposal proposal : proposals) {
                Box box = ledger.box(proposal.id());
                calls.add(() ->
                        writer.cast(Ballots.cast(box, member, 1, null, clock.instant()))
                                .toCompletableFuture()
                                .join()
                                .outcome());
            }
        }
        List<CastOutcome> outcomes = new ArrayList<>();
        try (ExecutorService clients = Executors.newFixedThreadPool(calls.size())) {
            for (Future<CastOutcome> answer : clients.invokeAll(calls)) {
                outcomes.add(answer.get());
            }
        }
        return outcomes;
    }
}
