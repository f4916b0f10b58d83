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

/**
 * Limits how many mails a client can trigger to an email address, whether it has an account or not.
 * Counting works as in {@link LoginThrottle}, but under separate keys, so a user whose sign-ins are
 * throttled can still request a password reset.
 */
@ApplicationScoped
public class MailThrottle {
    private final RedisAttemptCounter shared;
    private final LocalAttemptCounter local = new LocalAttemptCounter(Ticker.systemTicker());
    private final LoginConfig config;

    MailThrottle(RedisAttemptCounter shared, LoginConfig config) {
        this.shared = shared;
        this.config = config;
    }

    /**
     * Counts a mail that {@code client} asks for. Returns how long the client has to wait; empty if
     * the mail is within all limits. A mail beyond one limit counts towards none.
     */
    public Optional<Duration> countMail(EmailAddress to, Client client) {
        String address = hash(to.mailbox());
        String clientHash = hash(IpNetworks.of(client.address()));
        return count(
                List.of(
                        new AttemptLimit(
                                "mail-pair:" + address + ":" + clientHash,
                                config.mailsPerAddressAndClient()),
                        mailsTo(address),
                        new AttemptLimit(
                                "mail-client:" + clientHash,
                                Math.max(config.mailsPerClient(), config.perClient()))));
    }

    /** Counts a mail to {@code to}, from any client. */
    public Optional<Duration> countMail(EmailAddress to) {
        return count(List.of(mailsTo(hash(to.mailbox()))));
    }

    /** The response to a client that has to wait. */
    public static Response refused(Duration delay) {
        return ProblemResponses.of(
                PlatformProblem.TOO_MANY_REQUESTS
                        .with("You have asked for too many mails. Wait before you ask again.")
                        .retryAfter(delay));
    }

    private AttemptLimit mailsTo(String address) {
        return new AttemptLimit("mail-address:" + address, config.mailsPerAddress());
    }

    private Optional<Duration> count(List<AttemptLimit> limits) {
        long attemptId = ThreadLocalRandom.current().nextLong();
        Optional<List<AttemptCount>> inRedis = shared.add(attemptId, limits, config.window());
        List<AttemptCount> counts =
                inRedis.orElseGet(() ->
                        limits.stream()
                                .map(limit -> local.increment(limit.key(), config.window()))
                                .toList());
        Optional<Duration> delay = AttemptLimit.delay(limits, counts);
        if (delay.isPresent()) {
            rollBack(attemptId, limits, inRedis.isEmpty());
        }
        return delay;
    }

    private void rollBack(long attemptId, List<AttemptLimit> limits, boolean inProcess) {
        List<String> keys = limits.stream().map(AttemptLimit::key).toList();
        shared.delete(keys.stream().map(key -> AttemptDelete.one(key, attemptId)).toList());
        if (inProcess) {
            keys.forEach(local::decrement);
        }
    }
}
