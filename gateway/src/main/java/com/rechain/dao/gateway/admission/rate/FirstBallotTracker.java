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
 * Helps the rate limiter to distinguish a first ballot, which has no limit, from a changed one.
 * Remembers the ballots accepted through this gateway; any other may be the voter's first. Also
 * counts each voter's refused ballots. Thread-safe.
 */
final class FirstBallotTracker {
    /** Beyond this number, the least often changed ballots are evicted. */
    private static final int MAX_BALLOTS = 20_000;

    /** More refusals a minute than this indicate a script. */
    static final int MANY_REFUSALS = 60;

    private static final int PROPOSAL_ID_OFFSET = "/api/v1/proposals/".length();

    private final Cache<Key, Boolean> stored =
            Caffeine.newBuilder().maximumSize(MAX_BALLOTS).executor(Runnable::run).build();

    private final Cache<UUID, AtomicInteger> refusals =
            Caffeine.newBuilder()
                    .maximumSize(MAX_BALLOTS)
                    .expireAfterWrite(Duration.ofMinutes(1))
                    .executor(Runnable::run)
                    .build();

    private record Key(UUID voter, String proposal) {}

    /** Whether {@code call} may be a first ballot. If so, records its response status. */
    boolean mayBeFirst(Call call, UUID voter) {
        if (call.request().method() != HttpMethod.PUT) {
            return false;
        }
        String uri = call.request().uri();
        String proposal = uri.substring(PROPOSAL_ID_OFFSET, uri.indexOf('/', PROPOSAL_ID_OFFSET));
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
