package com.rechain.dao.user.chain.reader;

import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.SqlFunction;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.WalletId;
import com.rechain.dao.tally.chain.node.Block;
import com.rechain.dao.tally.chain.node.Blocks;
import com.rechain.dao.tally.chain.node.Nodes;
import com.rechain.dao.tally.chain.token.Erc20;
import com.rechain.dao.tally.chain.token.HolderScanner;
import com.rechain.dao.tally.chain.token.Holding;
import com.rechain.dao.tally.chain.token.TokenException;
import com.rechain.dao.tally.chain.token.TokenFacts;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.user.chain.reading.BalanceReading;
import com.rechain.dao.user.chain.reading.BalanceReadingProgress;
import com.rechain.dao.user.chain.reading.HoldingRows;
import com.rechain.dao.user.chain.reading.ReadingLease;
import com.rechain.dao.user.chain.reading.ReadingRows;
import com.rechain.dao.user.chain.reading.WaitingFor;
import com.rechain.dao.user.chain.token.Token;
import com.rechain.dao.user.chain.token.TokenAddressRows;
import com.rechain.dao.user.chain.token.TokenProblem;
import com.rechain.dao.user.chain.token.TokenRows;
import java.math.BigInteger;
import java.sql.Connection;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * Reads an ERC-20 token's balances at one block, in resumable steps: finds the block, scans the
 * logs for holders, reads their balances, and compares the sum with the supply. An instance serves
 * one turn of a worker. Nodes are never called within a transaction, and their failures are thrown.
 */
final class ReadingSteps {

    private static final int PARALLEL_CALLS = 4;
    private static final int FAILURES_PER_BLOCK = 5;

    private final Primary primary;
    private final ReadingLease lease;
    private final BalanceReading reading;
    private final Token token;
    private final Nodes nodes;
    private final Erc20 contract;
    private final IntFunction<HolderScanner> scanners;
    private Token.@Nullable Deployment deployment;
    private @Nullable BalanceReadingProgress progress;
    private @Nullable BigInteger supply;
    private int failures;

    /** {@code scanners} returns the scanner to use after a given number of rescans. */
    ReadingSteps(
            Primary primary,
            ReadingLease lease,
            BalanceReading reading,
            Token token,
            Nodes nodes,
            IntFunction<HolderScanner> scanners) {
        this.primary = primary;
        this.lease = lease;
        this.reading = reading;
        this.token = token;
        this.nodes = nodes;
        this.scanners = scanners;
        contract = new Erc20(nodes, token.contract());
        deployment = token.deployment();
        progress = reading.progress();
        failures = reading.failures();
    }

    /** The number of turns that have failed since the last progress. */
    int failures() {
        return failures;
    }

    WaitingFor waitingFor() {
        return progress != null && progress.rescans() > BalanceReadingProgress.MAX_RESCANS
                ? WaitingFor.NODES
                : WaitingFor.HOLDERS;
    }

    ReadingStepOutcome next() {
        BalanceReadingProgress current = progress;
        if (current == null || isStuck(current) || (failures > 0 && isReplaced(current.block()))) {
            return begin();
        }
        return current.scannedBlock() < current.block().number()
                ? scan(current)
                : readBalances(current);
    }

    /**
     * Whether a daily reading should restart at a newer block. After a long scan, nodes may have
     * dropped the state of the old one.
     */
    private boolean isStuck(BalanceReadingProgress current) {
        return reading.readAt() == null
                && failures >= FAILURES_PER_BLOCK
                && current.scannedBlock() >= current.block().number();
    }

    /** Detects a replaced block: a node on a wrong fork may have reported it as final. */
    private boolean isReplaced(Block block) {
        return !Blocks.byNumber(nodes, block.number()).hash().equals(block.hash());
    }

    private ReadingStepOutcome begin() {
        Instant readAt = reading.readAt();
        Block block =
                readAt == null
                        ? Blocks.finalized(nodes)
                        : Blocks.lastFinalAt(nodes, readAt).orElse(null);
        if (block == null) {
            return new ReadingStepOutcome.NotFinal();
        }
        supply = contract.totalSupply(block);
        boolean hasNoSupply = supply.signum() == 0;
        // A daily reading waits until a new token's supply has reached a final block.
        if (readAt == null
                && block.number() < token.seenBlock()
                && (hasNoSupply || reading.waitingFor() == WaitingFor.FINALITY)) {
            return new ReadingStepOutcome.NotFinal();
        }
        if (hasNoSupply && (readAt == null || deployment == null)) {
            return new ReadingStepOutcome.TokenUnusable(TokenProblem.NO_SUPPLY);
        }
        if (deployment == null) {
            findAndStoreDeployment(block);
        }
        return save(
                BalanceReadingProgress.begin(
                        block, Math.max(token.scannedBlock(), firstBlock() - 1), 0),
                _ -> 0);
    }

    /**
     * Finds and stores the contract's deployment block. Keeps the earliest result, because a node
     * may report no code for blocks whose state it lacks.
     */
    private void findAndStoreDeployment(Block deployed) {
        long number = contract.deploymentBlock(deployed);
        if (deployment == null || number < deployment.block()) {
            Block first = Blocks.byNumber(nodes, number);
            primary.call(c -> TokenRows.markDeployed(c, token.id(), first));
            deployment = new Token.Deployment(number, first.time());
        }
    }

    private ReadingStepOutcome scan(BalanceReadingProgress current) {
        HolderScanner.Step step =
                scanners.apply(Math.min(current.rescans(), BalanceReadingProgress.MAX_RESCANS))
                        .next(current.scannedBlock() + 1, current.block().number());
        primary.call(c -> TokenAddressRows.add(c, token, step.addresses()));
        return save(
                BalanceReadingProgress.begin(current.block(), step.lastBlock(), current.rescans()),
                c -> TokenRows.markScanned(c, token.id(), step.lastBlock()));
    }

    private ReadingStepOutcome readBalances(BalanceReadingProgress current) {
        if (supply == null) {
            supply = contract.totalSupply(current.block());
        }
        BigInteger total = supply;
        Optional<TokenProblem> tooLarge = TokenProblem.tooLarge(total, token.facts().decimals());
        if (tooLarge.isPresent()) {
            return new ReadingStepOutcome.TokenUnusable(tooLarge.get());
        }
        // After a failure, make one call at a time: the provider may be rate-limiting.
        int size = Erc20.HOLDERS_PER_CALL * (reading.failures() == 0 ? PARALLEL_CALLS : 1);
        List<Address> page =
                current.block().number() < firstBlock()
                        ? List.of()
                        : primary.call(c ->
                                TokenAddressRows.page(c, token.id(), current.lastHolderId(), size));
        if (page.isEmpty()) {
            return current.sum().equals(total)
                    ? new ReadingStepOutcome.Complete(current)
                    : rescan(current, current.sum(), total);
        }
        List<Holding> holdings;
        try {
            holdings = holdings(current.block(), page);
        } catch (TokenException e) {
            if (!hasLostDelegates()) {
                throw e;
            }
            primary.call(c -> TokenRows.markWithoutDelegates(c, token.id()));
            return new ReadingStepOutcome.DelegatesLost(e.getMessage());
        }
        BigInteger sum =
                holdings.stream().map(Holding::balance).reduce(current.sum(), BigInteger::add);
        if (sum.compareTo(total) > 0) {
            return rescan(current, sum, total);
        }
        UUID last = WalletId.of(token.chainId(), page.getLast());
        return save(
                current.afterPage(last, holdings.size(), sum),
                c -> {
                    HoldingRows.clear(c, reading.id(), current.lastHolderId(), last);
                    return HoldingRows.add(c, reading.id(), token.chainId(), holdings);
                });
    }

    /** Whether an upgrade broke the contract's {@code delegates}. Balances remain usable. */
    private boolean hasLostDelegates() {
        return token.facts().delegates()
                && contract.facts(Blocks.latest(nodes))
                        instanceof Parsed.Accepted<TokenFacts>(TokenFacts currentFacts)
                && !currentFacts.delegates();
    }

    private List<Holding> holdings(Block block, List<Address> addresses) {
        return addresses.stream()
                .gather(Gatherers.windowFixed(Erc20.HOLDERS_PER_CALL))
                .gather(
                        Gatherers.mapConcurrent(
                                PARALLEL_CALLS,
                                part -> contract.holdings(block, part, token.facts().delegates())))
                .flatMap(List::stream)
                .filter(holding -> holding.balance().signum() > 0)
                .toList();
    }

    /**
     * Restarts the log scan after a wrong sum. A missing holder must have received tokens since the
     * last reading that added up, so the scan goes back only that far.
     */
    private ReadingStepOutcome rescan(
            BalanceReadingProgress current, BigInteger sum, BigInteger total) {
        nodes.preferNext();
        supply = null;
        long block = current.block().number();
        boolean lacksHolders = sum.compareTo(total) < 0;
        long lastVerifiedBlock =
                lacksHolders
                        ? primary.call(c -> ReadingRows.newestUpTo(c, token.id(), block))
                                .map(earlier -> earlier.result().block().number())
                                .orElse(-1L)
                        : block;
        if (lastVerifiedBlock < 0) {
            findAndStoreDeployment(current.block());
        }
        ReadingStepOutcome saved =
                save(
                        BalanceReadingProgress.begin(
                                current.block(),
                                Math.max(lastVerifiedBlock, firstBlock() - 1),
                                current.rescans() + 1),
                        _ -> 0);
        String detail =
                "At block %d the balances add up to %s%s, but the supply is %s. The token changes balances without Transfer logs, or the nodes leave logs out, as many nodes of Polygon do for deposits from its bridge."
                        .formatted(
                                block, lacksHolders ? "" : "at least ", amount(sum), amount(total));
        return saved instanceof ReadingStepOutcome.LeaseLost
                ? saved
                : new ReadingStepOutcome.Mismatch(
                        current.rescans() + 1, new TokenProblem("does-not-add-up", detail));
    }

    private String amount(BigInteger balance) {
        return new WeightScale(token.facts().decimals(), null).text(balance);
    }

    private long firstBlock() {
        return Objects.requireNonNull(deployment).block();
    }

    /** Commits the progress together with its rows, if the lease still holds. */
    private ReadingStepOutcome save(
            BalanceReadingProgress next, SqlFunction<Connection, Integer> rows) {
        progress = next;
        failures = 0;
        return primary.transact(c -> {
            if (!lease.save(c, next, waitingFor())) {
                return new ReadingStepOutcome.LeaseLost();
            }
            rows.apply(c);
            return new ReadingStepOutcome.Advanced();
        });
    }
}
