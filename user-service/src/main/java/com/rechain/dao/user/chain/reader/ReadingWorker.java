package com.rechain.dao.user.chain.reader;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.rechain.dao.platform.background.schedule.DueWork;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.time.ExponentialBackoff;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.node.NodeException;
import com.rechain.dao.tally.chain.node.Nodes;
import com.rechain.dao.tally.chain.token.HolderScanner;
import com.rechain.dao.tally.chain.token.TokenException;
import com.rechain.dao.user.chain.Chain;
import com.rechain.dao.user.chain.Chains;
import com.rechain.dao.user.chain.NodeBudget;
import com.rechain.dao.user.chain.reading.BalanceReading;
import com.rechain.dao.user.chain.reading.BalanceReadingProgress;
import com.rechain.dao.user.chain.reading.ReadingLease;
import com.rechain.dao.user.chain.reading.ReadingQueue;
import com.rechain.dao.user.chain.reading.ReadingRows;
import com.rechain.dao.user.chain.reading.WaitingFor;
import com.rechain.dao.user.chain.token.SpacesOfToken;
import com.rechain.dao.user.chain.token.Token;
import com.rechain.dao.user.chain.token.TokenProblem;
import com.rechain.dao.user.chain.token.TokenRows;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Reads a token's balances from the chain (a "reading") for a few seconds (a "turn"), then stores
 * the outcome and schedules the next turn.
 */
@ApplicationScoped
class ReadingWorker {
    private static final Logger LOG = Logger.getLogger(ReadingWorker.class);
    private static final Duration TURN = Duration.ofSeconds(5);
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration DAY = Duration.ofDays(1);
    private static final ExponentialBackoff FAILURE_BACKOFF =
            new ExponentialBackoff(Duration.ofSeconds(1), Duration.ofMinutes(1));
    private static final ExponentialBackoff MISMATCH_BACKOFF =
            new ExponentialBackoff(Duration.ofSeconds(1), HOUR);

    // Scanners are cached across turns, because they learn the block range the nodes allow.
    private final Cache<String, HolderScanner> scanners =
            Caffeine.newBuilder().maximumSize(1_000).expireAfterAccess(HOUR).build();
    private final Chains chains;
    private final SpacesOfToken tokenUse;
    private final Primary primary;
    private final DueWork work;
    private final ReadingMetrics metrics;
    private final Clock clock;

    ReadingWorker(
            Chains chains,
            SpacesOfToken tokenUse,
            Primary primary,
            DueWork work,
            ReadingMetrics metrics,
            Clock clock) {
        this.chains = chains;
        this.tokenUse = tokenUse;
        this.primary = primary;
        this.work = work;
        this.metrics = metrics;
        this.clock = clock;
    }

    private record LeasedReading(ReadingLease lease, BalanceReading reading, Token token) {
        boolean isDaily() {
            return reading.kind() == BalanceReading.Kind.DAILY;
        }
    }

    void run(ReadingLease lease) {
        // Reload, because the previous lease owner may have saved a step just before the claim.
        BalanceReading reading =
                primary.call(c -> ReadingRows.find(c, lease.readingId())).orElse(null);
        Token token =
                reading == null
                        ? null
                        : primary.call(c -> TokenRows.find(c, reading.tokenId())).orElse(null);
        if (reading == null || token == null) {
            primary.call(lease::discard);
            return;
        }
        LeasedReading turn = new LeasedReading(lease, reading, token);
        Chain chain = chains.find(token.chainId()).orElse(null);
        if (chain == null) {
            pause(turn, FAILURE_BACKOFF.longest(), WaitingFor.NODES);
        } else if (turn.isDaily()
                && token.askedAt().plus(HOUR).isBefore(clock.instant())
                && !tokenUse.hasOpenSpace(token)) {
            // Skip a day: no open space uses the token, and it was not requested lately.
            pause(turn, DAY, WaitingFor.HOLDERS);
        } else {
            run(turn, chain);
        }
    }

    private void run(LeasedReading turn, Chain chain) {
        NodeBudget budget =
                chain.budget(turn.isDaily() ? NodeBudget.Purpose.DAILY : NodeBudget.Purpose.VOTE);
        if (budget.delay().isPositive()) {
            count(turn, ReadingMetrics.Outcome.THROTTLED);
            release(
                    turn,
                    budget.delay(),
                    WaitingFor.NODES,
                    turn.reading().failures(),
                    "The daily quota of calls to the nodes is used up, so reading is slow.");
            return;
        }
        ReadingSteps steps =
                new ReadingSteps(
                        primary,
                        turn.lease(),
                        turn.reading(),
                        turn.token(),
                        budget.nodes(),
                        rescans -> scanner(turn, budget.nodes(), rescans));
        try {
            switch (advance(steps, budget)) {
                case ReadingStepOutcome.Advanced() ->
                        pause(turn, Duration.ZERO, steps.waitingFor());
                // The chain's lead time indicates how long blocks take to become final.
                case ReadingStepOutcome.NotFinal() ->
                        pause(
                                turn,
                                Duration.ofSeconds(Math.clamp(chain.leadSeconds() / 120, 1, 15)),
                                WaitingFor.FINALITY);
                case ReadingStepOutcome.Complete(BalanceReadingProgress result) ->
                        complete(turn, result);
                case ReadingStepOutcome.Mismatch(int rescans, TokenProblem problem) ->
                        handleMismatch(turn, rescans, problem);
                case ReadingStepOutcome.TokenUnusable(TokenProblem problem) ->
                        refuse(turn, problem, steps.failures() + 1);
                case ReadingStepOutcome.DelegatesLost(String cause) -> {
                    LOG.warnf(
                            "Stopped reading the delegates of a token of chain %d; votes that count them cannot open. %s",
                            chain.id(), cause);
                    pause(turn, Duration.ZERO, WaitingFor.HOLDERS);
                }
                case ReadingStepOutcome.LeaseLost() ->
                        LOG.debugf("Lost the lease of reading %s", turn.reading().id());
            }
        } catch (TokenException e) {
            refuse(
                    turn,
                    new TokenProblem("not-a-token", String.valueOf(e.getMessage())),
                    steps.failures() + 1);
        } catch (NodeException e) {
            fail(
                    turn,
                    TokenProblem.nodesFailing(String.valueOf(e.getMessage())),
                    steps.failures() + 1,
                    FAILURE_BACKOFF);
        }
    }

    private ReadingStepOutcome advance(ReadingSteps steps, NodeBudget budget) {
        Instant end = clock.instant().plus(TURN);
        ReadingStepOutcome outcome = steps.next();
        while (outcome instanceof ReadingStepOutcome.Advanced
                && clock.instant().isBefore(end)
                && budget.delay().isZero()
                && !work.isStopping()) {
            outcome = steps.next();
        }
        return outcome;
    }

    private HolderScanner scanner(LeasedReading turn, Nodes nodes, int rescans) {
        Address contract = turn.token().contract();
        return scanners.get(
                turn.reading().id() + " " + rescans,
                _ ->
                        rescans == 0
                                ? new HolderScanner(nodes, contract)
                                : HolderScanner.again(nodes, contract, rescans));
    }

    private void complete(LeasedReading turn, BalanceReadingProgress result) {
        UUID tokenId = turn.token().id();
        Instant now = clock.instant();
        primary.transact(c -> {
            if (!turn.lease().complete(c) || !turn.isDaily()) {
                return 0;
            }
            TokenRows.markReady(c, tokenId, result.sum());
            // Keep the older reading for an hour, so that running requests can finish.
            ReadingRows.supersede(c, tokenId, turn.reading().id(), now.plus(HOUR));
            return ReadingRows.addDaily(c, tokenId, now.plus(DAY), now);
        });
        count(turn, ReadingMetrics.Outcome.COMPLETE);
    }

    private void handleMismatch(LeasedReading turn, int rescans, TokenProblem problem) {
        count(turn, ReadingMetrics.Outcome.MISMATCH);
        if (rescans <= BalanceReadingProgress.MAX_RESCANS) {
            pause(turn, Duration.ZERO, WaitingFor.HOLDERS);
            return;
        }
        if (!turn.isDaily() && rescans == BalanceReadingProgress.MAX_RESCANS + 1) {
            refuseUntilNextDaily(turn.token(), problem);
        }
        refuse(turn, problem, rescans - BalanceReadingProgress.MAX_RESCANS);
    }

    /** Refuses the token until a daily reading adds up, and schedules one within an hour. */
    private void refuseUntilNextDaily(Token token, TokenProblem problem) {
        primary.call(c -> TokenRows.markRefused(c, token, problem));
        Instant due = clock.instant().plus(HOUR);
        primary.call(c -> ReadingRows.pendingDaily(c, token.id()))
                .ifPresent(next -> primary.call(c -> ReadingQueue.expedite(c, next.id(), due)));
    }

    /**
     * For a daily reading, marks the token refused until a later one succeeds. A vote's reading is
     * instead retried for as long as the vote requests it.
     */
    private void refuse(LeasedReading turn, TokenProblem problem, int failures) {
        if (!turn.isDaily()) {
            fail(turn, problem, failures, MISMATCH_BACKOFF);
            return;
        }
        Token token = turn.token();
        Instant now = clock.instant();
        primary.transact(c -> {
            if (!turn.lease().discard(c)) {
                return 0;
            }
            TokenRows.markRefused(c, token, problem);
            boolean hasAddedUp = ReadingRows.newest(c, token.id()).isPresent();
            return ReadingRows.addDaily(c, token.id(), now.plus(hasAddedUp ? HOUR : DAY), now);
        });
        count(turn, ReadingMetrics.Outcome.REFUSED);
        LOG.infof(
                "Refused token %s of chain %d: %s",
                token.contract(), token.chainId(), problem.detail());
    }

    private void fail(
            LeasedReading turn, TokenProblem problem, int failures, ExponentialBackoff backoff) {
        count(turn, ReadingMetrics.Outcome.FAILED);
        LOG.warnf(
                "Failed to read token %s of chain %d; will retry: %s",
                turn.token().contract(), turn.token().chainId(), problem.detail());
        release(turn, backoff.after(failures), WaitingFor.NODES, failures, problem.detail());
    }

    private void pause(LeasedReading turn, Duration pause, WaitingFor waitingFor) {
        release(turn, pause, waitingFor, 0, null);
    }

    private void release(
            LeasedReading turn,
            Duration pause,
            WaitingFor waitingFor,
            int failures,
            @Nullable String failure) {
        primary.call(c ->
                turn.lease()
                        .release(c, clock.instant().plus(pause), waitingFor, failures, failure));
    }

    private void count(LeasedReading turn, ReadingMetrics.Outcome outcome) {
        metrics.counter(turn.token().chainId(), turn.reading().kind(), outcome).increment();
    }
}
