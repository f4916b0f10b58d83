package com.rechain.dao.gateway.admission.rate;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.rechain.dao.gateway.request.http.Call;
import io.vertx.core.http.HttpMethod;
import java.time.Duration;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The ballots that this gateway has seen being stored, and the voters whose ballots are refused
 * again and again. Any other ballot may be its voter's first. Thread-safe.
 */
final class StoredBallots {
    /** Beyond this number, the ballots that are changed least often are forgotten. */
    private static final int MAX_BALLOTS = 20_000;

    /** More refusals a minute than this indicate a script. */
    static final int MANY_REFUSALS = 60;

    private static final int ID_FROM = "/api/v1/proposals/".length();

    private final Cache<Key, Boolean> stored =
            Caffeine.newBuilder().maximumSize(MAX_BALLOTS).executor(Runnable::run).build();

    private final Cache<UUID, AtomicInteger> refusals =
            Caffeine.newBuilder()
                    .maximumSize(MAX_BALLOTS)
                    .expireAfterWrite(Duration.ofMinutes(1))
                    .executor(Runnable::run)
                    .build();

    private record Key(UUID voter, String proposal) {}

    /**
     * Whether {@code call} may cast a first ballot. If that is stored, the next one is a change.
     */
    boolean mayBeFirst(Call call, UUID voter) {
        if (call.request().method() != HttpMethod.PUT) {
            return false;
        }
        String uri = call.request().uri();
        String proposal = uri.substring(ID_FROM, uri.indexOf('/', ID_FROM));
        Key key = new Key(voter, proposal.toLowerCase(Locale.ROOT));
        if (stored.getIfPresent(key) != null) {
            return false;
        }
        call.response()
                .headersEndHandler(_ -> {
                    if (call.response().getStatusCode() / 100 == 2) {
                        stored.put(key, true);
                    } else if (call.response().getStatusCode() / 100 == 4) {
                        refusals.get(voter, _ -> new AtomicInteger()).incrementAndGet();
                    }
                });
        return true;
    }

    /** Whether many ballots of the voter were refused within a minute. */
    boolean isOftenRefused(UUID voter) {
        AtomicInteger count = refusals.getIfPresent(voter);
        return count != null && count.get() >= MANY_REFUSALS;
    }
}
