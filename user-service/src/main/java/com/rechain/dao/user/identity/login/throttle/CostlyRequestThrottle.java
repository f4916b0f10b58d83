package com.rechain.dao.user.identity.login.throttle;

import com.github.benmanes.caffeine.cache.Ticker;
import com.rechain.dao.platform.request.IpNetworks;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.user.shared.web.Client;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Rate-limits expensive requests, whether they succeed or not. Each method counts one request and
 * returns how long the caller must wait; empty if the request is allowed. Counting works as in
 * {@link LoginThrottle}, but under separate keys.
 */
@ApplicationScoped
public class CostlyRequestThrottle {
    private final RedisAttemptCounter shared;
    private final LocalAttemptCounter local = new LocalAttemptCounter(Ticker.systemTicker());
    private final LoginConfig config;

    CostlyRequestThrottle(RedisAttemptCounter shared, LoginConfig config) {
        this.shared = shared;
        this.config = config;
    }

    /** Counts a download of all of a person's data. */
    public Optional<Duration> countDownload(UUID accountId) {
        return countRequest(
                new AttemptLimit("download:" + accountId, config.downloadsPerAccount()));
    }

    /**
     * Counts a sign-in whose signature check calls a blockchain node. It is counted per client, not
     * per wallet, so an attacker cannot lock a wallet out.
     */
    public Optional<Duration> countContractSignIn(Client client) {
        String clientHash = Sha256.hex(IpNetworks.of(client.address()));
        return countRequest(new AttemptLimit("contract-client:" + clientHash, config.perClient()));
    }

    private Optional<Duration> countRequest(AttemptLimit limit) {
        AttemptCount count =
                shared.add(ThreadLocalRandom.current().nextLong(), List.of(limit), config.window())
                        .map(List::getFirst)
                        .orElseGet(() -> local.increment(limit.key(), config.window()));
        return count.attempts() > limit.limit()
                ? Optional.of(count.untilWindowEnd())
                : Optional.empty();
    }
}
