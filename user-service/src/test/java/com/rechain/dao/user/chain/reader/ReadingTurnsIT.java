package com.rechain.dao.user.chain.reader;

import static com.rechain.dao.user.support.TokenApi.address;
import static com.rechain.dao.user.support.TokenApi.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.devstack.chain.LocalChain;
import com.rechain.dao.devstack.chain.contract.DemoToken;
import com.rechain.dao.platform.background.schedule.DueWork;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.node.Block;
import com.rechain.dao.tally.chain.node.Logs;
import com.rechain.dao.test.chain.SharedChain;
import com.rechain.dao.user.chain.Chains;
import com.rechain.dao.user.chain.NodeBudget;
import com.rechain.dao.user.chain.TestChains;
import com.rechain.dao.user.chain.reading.BalanceReading;
import com.rechain.dao.user.chain.reading.BalanceReadingProgress;
import com.rechain.dao.user.chain.reading.ReadingLease;
import com.rechain.dao.user.chain.reading.ReadingQueue;
import com.rechain.dao.user.chain.reading.ReadingRows;
import com.rechain.dao.user.chain.reading.WaitingFor;
import com.rechain.dao.user.chain.token.SpacesOfToken;
import com.rechain.dao.user.chain.token.Token;
import com.rechain.dao.user.chain.token.TokenRows;
import com.rechain.dao.user.support.Person;
import com.rechain.dao.user.support.TokenApi;
import io.quarkus.test.junit.QuarkusMock;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.math.BigInteger;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Readings share workers and the operator's quota. */
@QuarkusTest
class ReadingTurnsIT {
    private static final String ADA = address(1);

    @Inject Primary primary;
    @Inject SpacesOfToken use;
    @Inject Chains configured;
    @Inject ReadingMetrics metrics;
    @Inject DueWork work;
    @Inject ReadingScheduler scheduler;

    @Test
    void scansThatUseUpTheirQuotaLeaveThatOfVotes() {
        Token token = ready(TokenApi.minted(Map.of(ADA, 1)));
        Chains chains = TestChains.anvilAs(LocalChain.ID);
        chains.all()
                .getFirst()
                .budget(NodeBudget.Purpose.DAILY)
                .credits()
                .debit(80_000, System.nanoTime());

        assertThat(afterTurn(daily(token), chains, Duration.ZERO).failure()).contains("quota");
        assertThat(
                        afterTurn(parkedVote(token, TokenApi.voteStart(), 0), chains, Duration.ZERO)
                                .isComplete())
                .isTrue();
    }

    @Test
    void aCallTakesItsPriceFromTheQuota() {
        NodeBudget budget =
                TestChains.anvilAs(LocalChain.ID)
                        .all()
                        .getFirst()
                        .budget(NodeBudget.Purpose.LOOKUP);
        Runnable search = () -> Logs.of(budget.nodes(), Address.ZERO, List.of(), 0, 0);

        // The share has 100 plain calls of 80 credits, and a search takes 255.
        Stream.generate(() -> search).limit(31).forEach(Runnable::run);
        assertThat(budget.delay()).isZero();
        search.run();
        assertThat(budget.delay()).isPositive();
    }

    @Test
    void onlyTokensOfSpacesAreReadAfterTheFirstHour() {
        TokenApi api = TokenApi.minted(Map.of(ADA, 1));
        Token token = ready(api);
        Chains chains = TestChains.anvilAs(LocalChain.ID);

        assertThat(afterTurn(daily(token), chains, Duration.ofHours(2)).progress()).isNull();

        api.space(Person.create(), Map.of());
        assertThat(afterTurn(daily(token), chains, Duration.ofHours(2)).isComplete()).isTrue();
        assertThat(Duration.between(daily(token).createdAt(), daily(token).dueAt())).hasDays(1);
    }

    @Test
    void votesAreReadWhileAllWorkersOfScansAreBusy() {
        TokenApi api = TokenApi.minted(Map.of(ADA, 1));
        List<BalanceReading> scans =
                List.of(daily(ready(api)), daily(ready(TokenApi.minted(Map.of(ADA, 1)))));
        Semaphore gate = new Semaphore(0);
        QuarkusMock.installMockForType(
                new ReadingWorker(configured, use, primary, work, metrics, Clock.systemUTC()) {
                    @Override
                    void run(ReadingLease lease) {
                        if (scans.stream().anyMatch(scan -> scan.id().equals(lease.readingId()))) {
                            gate.acquireUninterruptibly();
                        }
                        super.run(lease);
                    }
                },
                ReadingWorker.class);
        try {
            scans.forEach(
                    scan -> primary.call(c -> ReadingQueue.expedite(c, scan.id(), Instant.EPOCH)));
            scheduler.wake(BalanceReading.Kind.DAILY);
            until(gate::getQueueLength, blocked -> blocked == 2);

            assertThat(api.weights(TokenApi.voteStart())).containsOnlyKeys(ADA);
        } finally {
            gate.release(Integer.MAX_VALUE);
        }
    }

    @Test
    void aWorkerWhoseLeaseWasTakenOverWritesNothing() {
        BalanceReading vote =
                parkedVote(ready(TokenApi.minted(Map.of(ADA, 1))), TokenApi.voteStart(), 0);
        ReadingLease lost = claim(vote).orElseThrow();
        assertThat(claim(vote)).isEmpty();
        ReadingLease held = claim(stored(vote)).orElseThrow();
        ReadingWorker worker = worker(TestChains.anvilAs(LocalChain.ID), Duration.ZERO);

        worker.run(lost);
        assertThat(stored(vote).progress()).isNull();
        assertThat(
                        Stream.of(lost, held)
                                .map(lease -> primary.call(c -> lease.renew(c, Instant.now()))))
                .containsExactly(false, true);

        worker.run(held);
        assertThat(stored(vote).result().holderCount()).isOne();
    }

    @Test
    void aReadingStartsAgainIfItsBlockWasReplaced() {
        BalanceReading vote =
                parkedVote(ready(TokenApi.minted(Map.of(ADA, 1))), TokenApi.voteStart(), 0);
        ReadingLease lease = claim(vote).orElseThrow();
        Block forked = new Block(1, "0x" + "f".repeat(64), Instant.EPOCH);
        primary.call(c ->
                lease.save(c, BalanceReadingProgress.begin(forked, 1, 0), WaitingFor.HOLDERS)
                        && lease.release(c, vote.dueAt(), WaitingFor.NODES, 1, "Unknown block."));

        assertThat(
                        afterTurn(stored(vote), TestChains.anvilAs(LocalChain.ID), Duration.ZERO)
                                .result()
                                .holderCount())
                .isOne();
    }

    @Test
    void aDailyReadingLeavesABlockWhoseStateIsGone() {
        BalanceReading daily = daily(ready(TokenApi.minted(Map.of(ADA, 1))));
        LocalChain.Block old = SharedChain.get().finalized();
        BalanceReadingProgress scanned =
                BalanceReadingProgress.begin(
                        new Block(old.number(), old.hash(), old.time()), old.number(), 0);
        ReadingLease lease = claim(daily).orElseThrow();
        primary.call(c ->
                lease.save(c, scanned, WaitingFor.HOLDERS)
                        && lease.release(c, daily.dueAt(), WaitingFor.NODES, 5, "No state."));
        SharedChain.get().mine(10);
        SharedChain.provider(0).keepStates(6);

        assertThat(
                        afterTurn(stored(daily), TestChains.anvilAs(LocalChain.ID), Duration.ZERO)
                                .result()
                                .holderCount())
                .isOne();
    }

    @Test
    void aDeploymentThatANodeDatedTooLateIsCorrected() {
        TokenApi api = new TokenApi(DemoToken.deployPlain(SharedChain.get()));
        api.token().mint(ADA, BigInteger.ONE);
        api.track(Person.create());
        api.awaitShown("/problem/code", "not-final");
        LocalChain.Block minted = SharedChain.get().latest();
        Block late = new Block(minted.number() + 1, minted.hash(), minted.time());
        primary.call(c ->
                TokenRows.markDeployed(c, TokenRows.find(c, api.rule()).orElseThrow().id(), late));

        SharedChain.get().mine(3);

        assertThat(api.awaitShown("/state", "READY").at("/progress/fromBlock").asLong())
                .isEqualTo(minted.number() - 1);
    }

    @Test
    void theManyVotesOfOneTokenDoNotAllComeFirst() {
        Token busy = ready(TokenApi.minted(Map.of(ADA, 1)));
        BalanceReading first = parkedVote(busy, Instant.EPOCH, 0);
        BalanceReading second = parkedVote(busy, Instant.EPOCH.plusSeconds(1), 1);
        BalanceReading other = parkedVote(ready(TokenApi.minted(Map.of(ADA, 1))), Instant.EPOCH, 2);

        primary.call(c -> ReadingQueue.claim(c, first, other.dueAt().plusSeconds(1)));

        assertThat(stored(second).dueAt()).isAfter(stored(other).dueAt());
    }

    private Token ready(TokenApi api) {
        api.read();
        return primary.call(c -> TokenRows.find(c, api.rule())).orElseThrow();
    }

    private BalanceReading daily(Token token) {
        return primary.call(c -> ReadingRows.pendingDaily(c, token.id())).orElseThrow();
    }

    /** A vote's reading that is due tomorrow, so the scheduler leaves it to the test. */
    private BalanceReading parkedVote(Token token, Instant readAt, int position) {
        Instant due = Instant.now().plus(Duration.ofDays(1)).plusSeconds(position);
        primary.call(c -> ReadingRows.addForVote(c, token.id(), readAt, due, due));
        return primary.call(c -> ReadingRows.forVote(c, token.id(), readAt)).orElseThrow();
    }

    private Optional<ReadingLease> claim(BalanceReading reading) {
        return primary.call(c -> ReadingQueue.claim(c, reading, reading.dueAt()));
    }

    private BalanceReading stored(BalanceReading reading) {
        return primary.call(c -> ReadingRows.find(c, reading.id())).orElseThrow();
    }

    private BalanceReading afterTurn(BalanceReading reading, Chains chains, Duration later) {
        worker(chains, later).run(claim(reading).orElseThrow());
        return stored(reading);
    }

    private ReadingWorker worker(Chains chains, Duration later) {
        return new ReadingWorker(
                chains,
                use,
                primary,
                work,
                metrics,
                Clock.fixed(Instant.now().plus(later), ZoneOffset.UTC));
    }
}
