package com.rechain.dao.gateway.proxy.measure;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Ticker;
import com.rechain.dao.platform.request.IpNetworks;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Limits how many browser measurement reports one IP address can send in a minute. People in one
 * office share an address, but losing some of their reports does no harm. Thread-safe.
 */
final class BrowserReportLimit {
    static final int PER_MINUTE = 60;
    static final Duration WINDOW = Duration.ofMinutes(1);
    private static final int MAX_ADDRESSES = 20_000;

    private final Cache<String, AtomicInteger> sent;

    BrowserReportLimit(Ticker ticker) {
        sent =
                Caffeine.newBuilder()
                        .maximumSize(MAX_ADDRESSES)
                        .expireAfterWrite(WINDOW)
                        .ticker(ticker)
                        .build();
    }

    /** Counts a report of {@code address}; returns false if it has sent too many. */
    boolean tryAcquire(String address) {
        return sent.asMap()
                        .computeIfAbsent(IpNetworks.of(address), _ -> new AtomicInteger())
                        .incrementAndGet()
                <= PER_MINUTE;
    }
}
