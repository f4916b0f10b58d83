package com.rechain.dao.user.chain.tracking;

import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.rules.TokenRule;
import com.rechain.dao.user.chain.Chain;
import com.rechain.dao.user.chain.reader.ReadingScheduler;
import com.rechain.dao.user.chain.reading.BalanceReading;
import com.rechain.dao.user.chain.reading.ReadingQueue;
import com.rechain.dao.user.chain.reading.ReadingRows;
import com.rechain.dao.user.chain.reading.WaitingFor;
import com.rechain.dao.user.chain.token.Token;
import com.rechain.dao.user.chain.token.TokenAddressRows;
import com.rechain.dao.user.chain.token.TokenRows;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Starts or resumes tracking an ERC-20 token. It may call blockchain nodes, so call it outside a
 * transaction.
 */
@ApplicationScoped
public class TokenService {
    private final TokenLookup lookup;
    private final ReadingScheduler scheduler;
    private final Primary primary;
    private final ReplicaReads reads;
    private final Clock clock;

    TokenService(
            TokenLookup lookup,
            ReadingScheduler scheduler,
            Primary primary,
            ReplicaReads reads,
            Clock clock) {
        this.lookup = lookup;
        this.scheduler = scheduler;
        this.primary = primary;
        this.reads = reads;
        this.clock = clock;
    }

    /**
     * Returns the stored token. An unknown token is first looked up and stored, and its scan is
     * queued.
     *
     * @param field the request field to name in errors
     */
    public Token track(Chain chain, Address contract, UUID accountId, String field) {
        if (!primary.call(c -> TokenRows.markAsked(c, chain.id(), contract, clock.instant()))) {
            add(lookup.find(chain, contract, accountId, field));
        }
        Token token = primary.call(c -> TokenRows.find(c, chain.id(), contract)).orElseThrow();
        if (token.state() == Token.State.SCANNING) {
            expediteReading(token, Duration.ZERO);
        }
        return token;
    }

    /**
     * Calls {@link #track}, then reads the balances again: at most once per {@code leadSeconds}.
     */
    TokenView refresh(Chain chain, Address contract, UUID accountId) {
        Token token = track(chain, contract, accountId, "contract");
        if (token.state() != Token.State.SCANNING) {
            expediteReading(token, Duration.ofSeconds(chain.leadSeconds()));
        }
        return primary.call(c -> view(c, chain, token));
    }

    /**
     * Has the token's balances read again soon: at most once per the rule's {@code leadSeconds}.
     */
    public void readAgain(TokenRule rule) {
        primary.call(c -> TokenRows.find(c, rule))
                .ifPresent(token -> expediteReading(token, Duration.ofSeconds(rule.leadSeconds())));
    }

    Optional<TokenView> find(Chain chain, Address contract) {
        return reads.read(c -> {
            Token token = TokenRows.find(c, chain.id(), contract).orElse(null);
            return token == null ? Optional.empty() : Optional.of(view(c, chain, token));
        });
    }

    private void add(Token token) {
        primary.transact(c -> {
            if (!TokenRows.insert(c, token)) {
                return 0;
            }
            // Scans leave the zero address out, but some tokens let it hold a balance.
            TokenAddressRows.add(c, token, List.of(Address.ZERO));
            return ReadingRows.addDaily(c, token.id(), token.askedAt(), token.askedAt());
        });
    }

    private void expediteReading(Token token, Duration afterLast) {
        primary.call(c -> ReadingRows.pendingDaily(c, token.id()))
                // Do not reschedule a reading that waits for finality or nodes.
                .filter(next -> next.waitingFor() == WaitingFor.HOLDERS)
                .ifPresent(next -> {
                    Instant due =
                            Collections.max(
                                    List.of(clock.instant(), next.createdAt().plus(afterLast)));
                    primary.call(c -> ReadingQueue.expedite(c, next.id(), due));
                    scheduler.wake(BalanceReading.Kind.DAILY);
                });
    }

    private static TokenView view(Connection connection, Chain chain, Token token)
            throws SQLException {
        Optional<BalanceReading> shown =
                token.state() == Token.State.SCANNING
                        ? ReadingRows.pendingDaily(connection, token.id())
                        : ReadingRows.newest(connection, token.id());
        return TokenView.of(chain, token, shown.orElse(null));
    }
}
