package com.rechain.dao.gateway.admission.rate;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Ticker;
import com.rechain.dao.gateway.channel.ChannelSubscriber;
import java.time.Duration;
import java.util.UUID;
import java.util.function.Consumer;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * The rate-limit buckets of all callers. Gateways exchange the usage of busy callers through Redis,
 * so that a limit applies across all gateways. Without Redis, it applies per gateway. Thread-safe.
 */
public final class RateLimitBuckets implements ChannelSubscriber {
    /** A message has the sender, the kind, the scope, the caller and the number of requests. */
    public static final String CHANNEL = "dao:edge:requests";

    private static final Logger LOG = Logger.getLogger(RateLimitBuckets.class);

    /** Beyond this number, the buckets of the least active callers are evicted. */
    private static final int MAX_BUCKETS = 50_000;

    private static final Duration IDLE_EXPIRY = Duration.ofHours(2);
    private static final int FIELDS = 5;

    private final String sender = UUID.randomUUID().toString();
    private final RateLimitsConfig config;
    private final Ticker ticker;
    private final Consumer<String> publish;
    private final Cache<Key, RateLimitBucket> buckets;

    /**
     * @param publish sends a message to all gateways, without waiting
     */
    public RateLimitBuckets(RateLimitsConfig config, Ticker ticker, Consumer<String> publish) {
        this.config = config;
        this.ticker = ticker;
        this.publish = publish;
        this.buckets =
                Caffeine.newBuilder()
                        .maximumSize(MAX_BUCKETS)
                        .expireAfterAccess(IDLE_EXPIRY)
                        .ticker(ticker)
                        .executor(Runnable::run)
                        .build();
    }

    /**
     * @param caller the id of an account or an API token, or an IP network
     */
    record Key(RequestKind kind, RateLimitScope scope, String caller) {}

    /**
     * @param delay time until the next request is allowed
     * @param isFirst whether it is the first refusal of the caller in a window
     */
    record Refusal(Key key, long quota, Duration delay, boolean isFirst) {}

    /**
     * Counts a request for all keys and returns null. If a key is over its limit, counts nothing
     * and returns the refusal, so a refused caller does not use up their IP address's limit.
     */
    @Nullable Refusal take(Key... keys) {
        long now = ticker.read();
        RateLimitBucket[] found = new RateLimitBucket[keys.length];
        for (int i = 0; i < keys.length; i++) {
            RateLimitBucket bucket = bucket(keys[i], now);
            Refusal refusal = refusal(keys[i], bucket, now);
            if (refusal != null) {
                return refusal;
            }
            found[i] = bucket;
        }
        for (int i = 0; i < keys.length; i++) {
            publishUsage(keys[i], found[i].take(now));
        }
        return null;
    }

    /** Why {@link #take} would refuse a request; null if it would not. Counts nothing. */
    @Nullable Refusal peek(Key key) {
        RateLimitBucket bucket = buckets.getIfPresent(key);
        return bucket == null ? null : refusal(key, bucket, ticker.read());
    }

    /** Counts a request that has run already, even beyond the limit. */
    void debit(Key key) {
        long now = ticker.read();
        publishUsage(key, bucket(key, now).take(now));
    }

    private static @Nullable Refusal refusal(Key key, RateLimitBucket bucket, long now) {
        long delay = bucket.tokens().delay(now);
        return delay == 0
                ? null
                : new Refusal(
                        key,
                        bucket.tokens().capacity(),
                        Duration.ofNanos(delay),
                        bucket.noteRefusal(now));
    }

    @Override
    public String channel() {
        return CHANNEL;
    }

    @Override
    public void receive(String message) {
        String[] fields = message.split(" ", -1);
        if (fields.length != FIELDS || fields[0].equals(sender)) {
            return;
        }
        try {
            Key key =
                    new Key(
                            RequestKind.valueOf(fields[1]),
                            RateLimitScope.valueOf(fields[2]),
                            fields[3]);
            long now = ticker.read();
            bucket(key, now).tokens().debit(Long.parseLong(fields[4]), now);
        } catch (IllegalArgumentException _) {
            LOG.debugf("Ignored the requests that another version has counted: %s", message);
        }
    }

    private void publishUsage(Key key, long requests) {
        if (requests > 0) {
            publish.accept(
                    "%s %s %s %s %s"
                            .formatted(sender, key.kind(), key.scope(), key.caller(), requests));
        }
    }

    private RateLimitBucket bucket(Key key, long now) {
        return buckets.get(
                key,
                _ ->
                        new RateLimitBucket(
                                key.scope().quota(key.kind(), config), key.kind().window(), now));
    }
}
