package com.rechain.dao.gateway.admission.rate;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.rechain.dao.gateway.admission.rate.RateLimitBuckets.Key;
import com.rechain.dao.gateway.admission.rate.RateLimitBuckets.Refusal;
import com.rechain.dao.gateway.request.http.Call;
import com.rechain.dao.gateway.request.http.RequestHeaders;
import com.rechain.dao.platform.request.IpNetworks;
import com.rechain.dao.platform.security.VerifiedToken;
import java.time.Duration;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Counts refused ballot signatures against the sender's IP address, never against the voter named
 * in the ballot. The limit applies to guests and to accounts that have sent such a signature. Other
 * accounts at that address can still vote. Thread-safe.
 */
final class RefusedSignatureLimit {
    /** voting-service sets this response header when it refuses a signature. */
    static final String HEADER = "Signature-Refused";

    private static final int MAX_ACCOUNTS = 20_000;

    private final Cache<UUID, Boolean> accountsWithRefusals =
            Caffeine.newBuilder()
                    .maximumSize(MAX_ACCOUNTS)
                    .expireAfterWrite(Duration.ofMinutes(10))
                    .executor(Runnable::run)
                    .build();
    private final RateLimitBuckets buckets;
    private final RequestHeaders headers;

    RefusedSignatureLimit(RateLimitBuckets buckets, RequestHeaders headers) {
        this.buckets = buckets;
        this.headers = headers;
    }

    /** Returns a refusal if over the limit. Otherwise returns null and watches the response. */
    @Nullable Refusal admit(Call call, @Nullable VerifiedToken token) {
        boolean isLimited =
                token == null || accountsWithRefusals.getIfPresent(token.userId()) != null;
        Refusal refusal = isLimited ? buckets.peek(key(call)) : null;
        if (refusal == null) {
            call.end()
                    .always(() -> {
                        // Also count a disconnect, or callers could evade the limit that way.
                        if (call.response().headers().contains(HEADER)
                                || (isLimited && !call.response().ended())) {
                            count(call, token);
                        }
                    });
        }
        return refusal;
    }

    private void count(Call call, @Nullable VerifiedToken token) {
        buckets.debit(key(call));
        if (token != null) {
            accountsWithRefusals.put(token.userId(), true);
        }
    }

    private Key key(Call call) {
        return new Key(
                RequestKind.REFUSED_SIGNATURES,
                RateLimitScope.ADDRESS,
                IpNetworks.of(headers.callerIpAddress(call)));
    }
}
