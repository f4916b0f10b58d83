package com.rechain.dao.user.chain.listing;

import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.WalletId;
import com.rechain.dao.tally.chain.token.Holding;
import com.rechain.dao.tally.rules.TokenRule;
import com.rechain.dao.user.chain.BlockView;
import com.rechain.dao.user.chain.Chains;
import com.rechain.dao.user.chain.reader.ReadingScheduler;
import com.rechain.dao.user.chain.reading.BalanceReading;
import com.rechain.dao.user.chain.reading.HoldingRows;
import com.rechain.dao.user.chain.reading.ReadingRows;
import com.rechain.dao.user.chain.reading.WaitingFor;
import com.rechain.dao.user.chain.token.Token;
import com.rechain.dao.user.chain.token.TokenDelegation;
import com.rechain.dao.user.chain.token.TokenRows;
import jakarta.enterprise.context.ApplicationScoped;
import java.math.BigInteger;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Serves the token holders of one vote. The first request queues a reading (a snapshot of all
 * balances); once that is complete, it is served from the primary.
 */
@ApplicationScoped
class VoteListingService {
    private static final Duration KEPT_AFTER_LAST_REQUEST = Duration.ofHours(2);
    private static final Duration KEPT_AFTER_VOTE = Duration.ofDays(30);

    private final Chains chains;
    private final TokenHolderListings listings;
    private final ReadingScheduler scheduler;
    private final Primary primary;
    private final Clock clock;

    VoteListingService(
            Chains chains,
            TokenHolderListings listings,
            ReadingScheduler scheduler,
            Primary primary,
            Clock clock) {
        this.chains = chains;
        this.listings = listings;
        this.scheduler = scheduler;
        this.primary = primary;
        this.clock = clock;
    }

    /** The listed holders among the next {@code limit} addresses with a balance. */
    HolderPageOutcome entries(
            TokenRule rule, Instant startsAt, Instant endsAt, UUID after, int limit) {
        BalanceReading reading = find(rule, startsAt).orElse(null);
        if (reading != null && reading.isMismatched()) {
            return new HolderPageOutcome.Mismatched();
        }
        Instant minExpiry =
                Collections.max(List.of(clock.instant(), startsAt)).plus(KEPT_AFTER_LAST_REQUEST);
        if (reading == null || !reading.isComplete()) {
            return new HolderPageOutcome.Waiting(
                    requestReading(rule, startsAt, reading, minExpiry));
        }
        // Check after loading the reading: once the token is marked as lacking delegates, new
        // readings omit them.
        if (TokenDelegation.isUnreadable(rule, token(rule))) {
            return new HolderPageOutcome.Waiting(WaitingFor.NODES);
        }
        TokenHolderListing listing = TokenHolderListing.of(reading, rule);
        if (listings.hasTooManyHolders(listing)) {
            return new HolderPageOutcome.TooMany();
        }
        Instant keepUntil = Collections.max(List.of(minExpiry, endsAt.plus(KEPT_AFTER_VOTE)));
        if (!primary.call(c -> ReadingRows.extendExpiry(c, reading.id(), keepUntil))) {
            return new HolderPageOutcome.Waiting(WaitingFor.HOLDERS);
        }
        List<Holding> page = primary.call(c -> HoldingRows.page(c, reading.id(), after, limit));
        return new HolderPageOutcome.Listed(
                BlockView.of(listing.block()),
                listing.entries(page),
                page.size() < limit ? null : WalletId.of(rule.chainId(), page.getLast().address()));
    }

    /** The balance at the vote's block; empty if there is no complete reading. */
    Optional<BigInteger> balance(TokenRule rule, Instant startsAt, Address address) {
        List<UUID> holder = List.of(WalletId.of(rule.chainId(), address));
        return find(rule, startsAt)
                .filter(BalanceReading::isComplete)
                .map(reading -> primary.call(c -> HoldingRows.find(c, reading.id(), holder)))
                .map(found -> found.isEmpty() ? BigInteger.ZERO : found.getFirst().balance());
    }

    private WaitingFor requestReading(
            TokenRule rule, Instant startsAt, @Nullable BalanceReading pending, Instant expiresAt) {
        if (chains.find(rule.chainId()).isEmpty()) {
            return WaitingFor.NODES;
        }
        if (pending == null) {
            UUID tokenId = token(rule).id();
            primary.call(c ->
                    ReadingRows.addForVote(
                            c, tokenId, readAt(rule, startsAt), clock.instant(), expiresAt));
        } else {
            primary.call(c -> ReadingRows.extendExpiry(c, pending.id(), expiresAt));
        }
        scheduler.wake(BalanceReading.Kind.VOTE);
        return pending == null ? WaitingFor.FINALITY : pending.waitingFor();
    }

    private Optional<BalanceReading> find(TokenRule rule, Instant startsAt) {
        UUID tokenId = token(rule).id();
        return primary.call(c -> ReadingRows.forVote(c, tokenId, readAt(rule, startsAt)));
    }

    private Token token(TokenRule rule) {
        return primary.call(c -> TokenRows.find(c, rule))
                .orElseThrow(() -> PlatformProblem.NOT_FOUND.exception("No space has this token."));
    }

    /** Block times are whole seconds, so votes in the same second share a reading. */
    private static Instant readAt(TokenRule rule, Instant startsAt) {
        return rule.readAt(startsAt).truncatedTo(ChronoUnit.SECONDS);
    }
}
