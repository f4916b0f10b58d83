package com.rechain.dao.gateway.admission.rate;

import com.rechain.dao.gateway.GatewayProblem;
import com.rechain.dao.gateway.admission.rate.RateLimitBuckets.Key;
import com.rechain.dao.gateway.admission.rate.RateLimitBuckets.Refusal;
import com.rechain.dao.gateway.request.http.Call;
import com.rechain.dao.gateway.request.http.GatewayResponses;
import com.rechain.dao.gateway.request.http.RequestHeaders;
import com.rechain.dao.gateway.request.route.Route;
import com.rechain.dao.gateway.request.route.Traffic;
import com.rechain.dao.platform.request.IpNetworks;
import com.rechain.dao.platform.security.VerifiedToken;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Context;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;
import java.util.Locale;
import java.util.UUID;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Counts the requests of each caller, and refuses those beyond a limit. Never blocks. */
public final class RateLimiter {
    private static final Logger LOG = Logger.getLogger(RateLimiter.class);
    private static final String CONCURRENCY_METRIC = "dao.gateway.turns";

    private final RateLimitBuckets buckets;
    private final AccountConcurrencyLimit concurrencyLimit;
    private final long longestWaitMillis;
    private final RequestHeaders headers;
    private final MeterRegistry registry;
    private final FirstBallotTracker ballots = new FirstBallotTracker();
    private final RefusedSignatureLimit signatures;

    /**
     * @param headers determines the caller's IP address
     */
    public RateLimiter(
            RateLimitBuckets buckets,
            RateLimitsConfig config,
            RequestHeaders headers,
            MeterRegistry registry) {
        this.buckets = buckets;
        this.concurrencyLimit = new AccountConcurrencyLimit(config.factor());
        this.longestWaitMillis = config.longestWait().toMillis();
        this.headers = headers;
        this.registry = registry;
        this.signatures = new RefusedSignatureLimit(buckets, headers);
        Gauge.builder(CONCURRENCY_METRIC, concurrencyLimit, AccountConcurrencyLimit::running)
                .tag("state", "running")
                .register(registry);
        Gauge.builder(CONCURRENCY_METRIC, concurrencyLimit, AccountConcurrencyLimit::waiting)
                .tag("state", "waiting")
                .register(registry);
        // Registers all counters at 0, because rate queries need a first value.
        for (RequestKind kind : RequestKind.values()) {
            for (RateLimitScope scope : RateLimitScope.values()) {
                refusals(kind, scope);
            }
        }
    }

    /**
     * Runs {@code forward} once {@code call} is admitted, or responds with 429.
     *
     * @param token the access token; null if the caller is not signed in
     */
    public void admit(Call call, Route route, @Nullable VerifiedToken token, Runnable forward) {
        HttpServerRequest request = call.request();
        RequestKind kind = RequestKind.of(request.method(), request.uri(), route, token != null);
        if (kind == null) {
            forward.run();
            return;
        }
        if (kind == RequestKind.BALLOT_CHANGES) {
            admitBallot(call, token, forward);
        } else {
            admitCounted(call, kind, token, route.traffic(), forward);
        }
    }

    private void admitBallot(Call call, @Nullable VerifiedToken token, Runnable forward) {
        Refusal refusal = signatures.admit(call, token);
        if (refusal != null) {
            refuse(call, refusal);
        } else if (token != null && ballots.mayBeFirst(call, token.userId())) {
            admitFirstBallot(call, token.userId(), forward);
        } else {
            admitCounted(call, RequestKind.BALLOT_CHANGES, token, Traffic.PLAIN, forward);
        }
    }

    private void admitCounted(
            Call call,
            RequestKind kind,
            @Nullable VerifiedToken token,
            Traffic traffic,
            Runnable forward) {
        UUID account =
                token != null && kind.isConcurrencyLimited() && traffic == Traffic.PLAIN
                        ? token.userId()
                        : null;
        if (account != null && concurrencyLimit.isFull(account)) {
            refuseQueuedRequest(call, kind);
            return;
        }
        Refusal refusal =
                buckets.take(keys(kind, token, IpNetworks.of(headers.callerIpAddress(call))));
        if (refusal != null) {
            refuse(call, refusal);
        } else if (account == null) {
            forward.run();
        } else {
            forwardOrQueue(call, kind, account, forward);
        }
    }

    /**
     * First ballots have no rate limit. Only the service can validate them, so a voter with many
     * refused ballots is throttled by the concurrency limit.
     */
    private void admitFirstBallot(Call call, UUID voter, Runnable forward) {
        if (!ballots.isOftenRefused(voter)) {
            forward.run();
        } else if (concurrencyLimit.isFull(voter)) {
            refuseQueuedRequest(call, RequestKind.BALLOT_CHANGES);
        } else {
            forwardOrQueue(call, RequestKind.BALLOT_CHANGES, voter, forward);
        }
    }

    private void forwardOrQueue(Call call, RequestKind kind, UUID account, Runnable forward) {
        Context loop = call.vertx().getOrCreateContext();
        Runnable onAdmitted =
                () ->
                        loop.runOnContext(_ -> {
                            call.restartClock();
                            forwardAndRelease(call, account, forward);
                        });
        if (concurrencyLimit.enter(account, onAdmitted)) {
            forwardAndRelease(call, account, forward);
            return;
        }
        long timeoutTimer =
                call.vertx()
                        .setTimer(
                                longestWaitMillis,
                                _ -> {
                                    if (concurrencyLimit.withdraw(account, onAdmitted)) {
                                        refuseQueuedRequest(call, kind);
                                    }
                                });
        call.end().always(() -> call.vertx().cancelTimer(timeoutTimer));
        call.end().ifCutOff(() -> concurrencyLimit.withdraw(account, onAdmitted));
    }

    private void forwardAndRelease(Call call, UUID account, Runnable forward) {
        if (call.callerDisconnected()) {
            concurrencyLimit.leave(account);
            return;
        }
        call.end()
                .always(() -> {
                    long millis =
                            concurrencyLimit.pauseNanos(
                                            account, System.nanoTime() - call.startedAt())
                                    / 1_000_000;
                    if (millis == 0) {
                        concurrencyLimit.leave(account);
                    } else {
                        call.vertx().setTimer(millis, _ -> concurrencyLimit.leave(account));
                    }
                });
        forward.run();
    }

    private void refuseQueuedRequest(Call call, RequestKind kind) {
        refusals(kind, RateLimitScope.ACCOUNT).increment();
        call.response()
                .putHeader(
                        "RateLimit-Policy",
                        "\"waiting-per-account\";q="
                                + concurrencyLimit.maxWaiting()
                                + ";qu=\"concurrent-requests\"")
                .putHeader("RateLimit", "\"waiting-per-account\";r=0;t=1");
        GatewayResponses.sendProblemAfterBody(
                call,
                GatewayProblem.TOO_MANY_REQUESTS
                        .with(
                                "Too many of your requests are waiting, or they wait too long. Nothing was changed. Send fewer at a time.")
                        .retryAfter(Duration.ofSeconds(1)));
    }

    private static Key[] keys(RequestKind kind, @Nullable VerifiedToken token, String network) {
        if (token == null) {
            return new Key[] {new Key(kind, RateLimitScope.GUESTS, network)};
        }
        String account = token.userId().toString();
        Key address = new Key(kind, RateLimitScope.ADDRESS, network);
        return switch (token.scope()) {
            case ALL, BALLOT -> new Key[] {new Key(kind, RateLimitScope.ACCOUNT, account), address};
            case READ, VOTE, MANAGE ->
                    new Key[] {
                        new Key(kind, RateLimitScope.PROGRAM, account + "/" + token.sessionId()),
                        new Key(kind, RateLimitScope.PROGRAMS, account),
                        address
                    };
        };
    }

    private void refuse(Call call, Refusal refusal) {
        Key key = refusal.key();
        String name = key.kind().label() + "-per-" + key.scope().label();
        long windowSeconds = key.kind().window().toSeconds();
        long retryAfterSeconds = refusal.delay().plusSeconds(1).minusNanos(1).toSeconds();
        refusals(key.kind(), key.scope()).increment();
        if (refusal.isFirst()) {
            LOG.warnf("%s is over the limit %s; further requests get 429", key.caller(), name);
        }
        call.response()
                .putHeader(
                        "RateLimit-Policy",
                        "\"" + name + "\";q=" + refusal.quota() + ";w=" + windowSeconds)
                .putHeader("RateLimit", "\"" + name + "\";r=0;t=" + retryAfterSeconds);
        String detail =
                String.format(
                        Locale.ROOT,
                        "The limit %s allows %,d requests in %d seconds. Nothing was changed. Try again in %d s.",
                        name,
                        refusal.quota(),
                        windowSeconds,
                        retryAfterSeconds);
        GatewayResponses.sendProblemAfterBody(
                call,
                GatewayProblem.TOO_MANY_REQUESTS
                        .with(detail)
                        .retryAfter(Duration.ofSeconds(retryAfterSeconds)));
    }

    private Counter refusals(RequestKind kind, RateLimitScope scope) {
        return registry.counter(
                "dao.gateway.rate.limited", "kind", kind.label(), "scope", scope.label());
    }
}
