package com.rechain.dao.user.identity.login.throttle;

import static com.rechain.dao.user.identity.login.throttle.AttemptLimit.hash;

import com.github.benmanes.caffeine.cache.Ticker;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.request.IpNetworks;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import com.rechain.dao.user.shared.web.Client;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/**
 * Slows down password guessing. Every attempt counts as a failure until the password is verified,
 * so parallel guesses gain nothing. Attempts are counted in Redis for all instances, or locally
 * while Redis is down. Email addresses without an account are counted too, so that the limit does
 * not reveal which accounts exist.
 */
@ApplicationScoped
public class LoginThrottle {
    private final RedisAttemptCounter shared;
    private final LocalAttemptCounter local = new LocalAttemptCounter(Ticker.systemTicker());
    private final LoginConfig config;

    LoginThrottle(RedisAttemptCounter shared, LoginConfig config) {
        this.shared = shared;
        this.config = config;
    }

    /** The limits for one attempt: per account and client (the pair), per account, per client. */
    private record Limits(AttemptLimit pair, AttemptLimit account, AttemptLimit client) {
        List<AttemptLimit> all() {
            return List.of(pair, account, client);
        }

        List<String> keys() {
            return all().stream().map(AttemptLimit::key).toList();
        }
    }

    /** Where an attempt was counted. */
    private enum CountedIn {
        REDIS,
        /** Redis may have counted it too: its response was lost. */
        PROCESS_AND_MAYBE_REDIS,
        PROCESS
    }

    /** A counted attempt, which can be rolled back. */
    public static final class Attempt {
        private final long attemptId;
        private final Limits limits;
        private final CountedIn countedIn;
        private final List<AttemptCount> counts;

        private Attempt(
                long attemptId, Limits limits, CountedIn countedIn, List<AttemptCount> counts) {
            this.attemptId = attemptId;
            this.limits = limits;
            this.countedIn = countedIn;
            this.counts = counts;
        }

        /** How long the caller has to wait; empty if the attempt is within all limits. */
        public Optional<Duration> delay() {
            return AttemptLimit.delay(limits.all(), counts);
        }

        private boolean isCountedInProcess() {
            return countedIn != CountedIn.REDIS;
        }

        /** The Redis deletes that roll back this attempt under these keys. */
        private Stream<AttemptDelete> deletes(List<String> keys) {
            return countedIn == CountedIn.PROCESS
                    ? Stream.empty()
                    : keys.stream().map(key -> AttemptDelete.one(key, attemptId));
        }
    }

    /**
     * Counts an attempt. An attempt that exceeds one limit counts towards none of them. Otherwise a
     * single client could exhaust the account's limit and lock its owner out.
     */
    public Attempt attempt(EmailAddress email, Client client) {
        return attempt(limits(email, client));
    }

    /**
     * Counts an attempt with a mailed code. It shares the account's limits with passwords. The
     * client has a separate, higher limit: many people on one network may mistype codes, and
     * attackers have no lists of leaked codes, as they have of passwords.
     */
    public Attempt attemptCode(EmailAddress email, Client client) {
        Limits passwords = limits(email, client);
        AttemptLimit codes =
                new AttemptLimit(
                        "code-" + passwords.client().key(),
                        Math.max(config.codesPerClient(), config.perClient()));
        return attempt(new Limits(passwords.pair(), passwords.account(), codes));
    }

    private Attempt attempt(Limits limits) {
        Attempt attempt = count(limits, config.window());
        if (attempt.delay().isPresent()) {
            rollBack(attempt);
        }
        return attempt;
    }

    private Attempt count(Limits limits, Duration window) {
        long number = ThreadLocalRandom.current().nextLong();
        CountedIn fallback =
                shared.isPaused() ? CountedIn.PROCESS : CountedIn.PROCESS_AND_MAYBE_REDIS;
        return shared.add(number, limits.all(), window)
                .map(counts -> new Attempt(number, limits, CountedIn.REDIS, counts))
                .orElseGet(() ->
                        new Attempt(
                                number, limits, fallback, countInProcess(limits.keys(), window)));
    }

    private List<AttemptCount> countInProcess(List<String> keys, Duration window) {
        return keys.stream().map(key -> local.increment(key, window)).toList();
    }

    /**
     * Records that the password was right, and clears the account's failures. The client's count
     * only drops by this attempt: otherwise an attacker could reset it by signing in to their own
     * account.
     */
    public void recordSuccess(Attempt attempt) {
        String pair = attempt.limits.pair().key();
        String account = attempt.limits.account().key();
        String client = attempt.limits.client().key();
        Stream<AttemptDelete> failures =
                Stream.of(AttemptDelete.all(pair), AttemptDelete.all(account));
        shared.delete(Stream.concat(failures, attempt.deletes(List.of(client))).toList());
        local.delete(pair);
        local.delete(account);
        if (attempt.isCountedInProcess()) {
            local.decrement(client);
        }
    }

    /** Clears an account's failures after a password reset. The client's own count is kept. */
    public void clearFailures(EmailAddress email, Client client) {
        Limits limits = limits(email, client);
        List<String> keys = List.of(limits.pair().key(), limits.account().key());
        shared.delete(keys.stream().map(AttemptDelete::all).toList());
        keys.forEach(local::delete);
    }

    /** Rolls back an attempt whose password was not checked. */
    public void rollBack(Attempt attempt) {
        shared.delete(attempt.deletes(attempt.limits.keys()).toList());
        if (attempt.isCountedInProcess()) {
            attempt.limits.keys().forEach(local::decrement);
        }
    }

    /** The response to a client that has to wait for {@code delay}. */
    public static Response refused(Duration delay) {
        return ProblemResponses.of(
                PlatformProblem.TOO_MANY_REQUESTS
                        .with("There were too many wrong passwords. Wait before you try again.")
                        .retryAfter(delay));
    }

    private Limits limits(EmailAddress email, Client client) {
        String account = hash(email.mailbox());
        String clientHash = hash(IpNetworks.of(client.address()));
        return new Limits(
                new AttemptLimit(
                        "pair:" + account + ":" + clientHash, config.perAccountAndClient()),
                new AttemptLimit("account:" + account, config.perAccount()),
                new AttemptLimit("client:" + clientHash, config.perClient()));
    }
}
