package com.rechain.dao.user.chain.tracking;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.limit.TokenBucket;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.node.Block;
import com.rechain.dao.tally.chain.node.Blocks;
import com.rechain.dao.tally.chain.node.ChainProbe;
import com.rechain.dao.tally.chain.node.NodeException;
import com.rechain.dao.tally.chain.node.Nodes;
import com.rechain.dao.tally.chain.token.Erc20;
import com.rechain.dao.tally.chain.token.TokenFacts;
import com.rechain.dao.tally.json.Fault;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.user.chain.Chain;
import com.rechain.dao.user.chain.NodeBudget;
import com.rechain.dao.user.chain.token.Token;
import com.rechain.dao.user.chain.token.TokenProblem;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/** Reads a new ERC-20 contract from the nodes, within the account and platform rate limits. */
@ApplicationScoped
class TokenLookup {
    static final int LOOKUPS_PER_ACCOUNT = 30;
    private static final Duration WINDOW = Duration.ofHours(1);

    private final Cache<UUID, TokenBucket> accounts =
            Caffeine.newBuilder().maximumSize(100_000).expireAfterAccess(WINDOW).build();
    private final Clock clock;

    TokenLookup(Clock clock) {
        this.clock = clock;
    }

    /**
     * The token at the newest block, which need not be final.
     *
     * @throws ProblemException {@code token-refused} for {@code field}, {@code too-many-requests}
     *     or {@code unavailable}
     */
    Token find(Chain chain, Address contract, UUID accountId, String field) {
        NodeBudget budget = chain.budget(NodeBudget.Purpose.LOOKUP);
        requireAllowance(budget, accountId);
        try {
            Token token =
                    Blocks.atNewest(
                            budget.nodes(),
                            clock.instant(),
                            block -> read(budget.nodes(), contract, block, field));
            ChainProbe.problem(budget.nodes())
                    .ifPresent(problem -> {
                        throw unavailable(chain, problem);
                    });
            return token;
        } catch (NodeException e) {
            throw unavailable(chain, String.valueOf(e.getMessage()));
        }
    }

    private Token read(Nodes nodes, Address contract, Block block, String field) {
        return new Token(
                Ids.next(),
                nodes.chainId(),
                contract,
                requireUsable(new Erc20(nodes, contract).facts(block), field),
                block.number(),
                null,
                -1,
                Token.State.SCANNING,
                null,
                clock.instant());
    }

    /** Counts another kind of lookup against the same limits; returns false if one is reached. */
    boolean tryAcquire(NodeBudget budget, UUID accountId) {
        long now = System.nanoTime();
        return budget.delay().isZero() && allowance(accountId, now).tryAcquire(now);
    }

    private TokenBucket allowance(UUID accountId, long now) {
        return accounts.get(accountId, _ -> new TokenBucket(LOOKUPS_PER_ACCOUNT, WINDOW, now));
    }

    private void requireAllowance(NodeBudget budget, UUID accountId) {
        if (budget.delay().isPositive()) {
            throw tooMany("The platform has looked up too many new tokens today.", budget.delay());
        }
        long now = System.nanoTime();
        TokenBucket own = allowance(accountId, now);
        if (!own.tryAcquire(now)) {
            throw tooMany(
                    "You can look up %d new tokens an hour.".formatted(LOOKUPS_PER_ACCOUNT),
                    Duration.ofNanos(own.delay(now)));
        }
    }

    private static TokenFacts requireUsable(Parsed<TokenFacts> found, String field) {
        if (found instanceof Parsed.Refused<TokenFacts>(List<Fault> faults)) {
            throw new TokenProblem(faults.getFirst().rule(), faults.getFirst().message())
                    .toException(field);
        }
        TokenFacts facts = found.orElseThrow();
        if (facts.totalSupply().signum() == 0) {
            throw TokenProblem.NO_SUPPLY.toException(field);
        }
        TokenProblem.tooLarge(facts.totalSupply(), facts.decimals())
                .ifPresent(problem -> {
                    throw problem.toException(field);
                });
        return facts;
    }

    private static ProblemException tooMany(String detail, Duration delay) {
        return new ProblemException(
                PlatformProblem.TOO_MANY_REQUESTS.with(detail).retryAfter(delay));
    }

    private static ProblemException unavailable(Chain chain, String cause) {
        return new ProblemException(
                PlatformProblem.UNAVAILABLE
                        .with("%s cannot be read: %s".formatted(chain.name(), cause))
                        .and("reason", "nodes-failing")
                        .retryAfter(Duration.ofSeconds(30)));
    }
}
