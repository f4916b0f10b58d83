package com.rechain.dao.platform.security;

import com.rechain.dao.platform.telemetry.OutageLog;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.security.PublicKey;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jose4j.lang.JoseException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The verification keys that user-service publishes, kept in memory. They are refreshed in the
 * background: every {@link #REFRESH}, more often until the first load succeeds, and also when a
 * token names an unknown key, but for that reason at most once every {@link #UNKNOWN_KEY_PAUSE}. If
 * a refresh fails, the last known keys are kept.
 */
public final class JwksKeys implements VerificationKeys, AutoCloseable {
    /**
     * The refresh interval, and so how long a retired key may still be accepted. New keys are
     * published long before they sign.
     */
    public static final Duration REFRESH = Duration.ofSeconds(30);

    static final Duration UNKNOWN_KEY_PAUSE = Duration.ofSeconds(5);
    private static final Duration FIRST_LOAD_PAUSE = Duration.ofMillis(500);
    private static final long MAX_BYTES = 256 * 1024;
    private static final Logger LOG = LoggerFactory.getLogger(JwksKeys.class);

    private final URI url;
    private final InternalTextClient client = new InternalTextClient(MAX_BYTES);
    private final ScheduledExecutorService refresher;
    private final AtomicLong lastUnknown =
            new AtomicLong(System.nanoTime() - UNKNOWN_KEY_PAUSE.toNanos());
    private volatile @Nullable Map<String, PublicKey> keys;
    private final OutageLog outage;

    public JwksKeys(URI url) {
        this.url = url;
        outage = new OutageLog(JwksKeys.class, "fetch the keys for access tokens from " + url);
        refresher =
                Executors.newSingleThreadScheduledExecutor(
                        Thread.ofPlatform().daemon().name("jwks-refresh").factory());
        refresher.execute(this::refreshAndPlanNext);
    }

    @Override
    public boolean loaded() {
        return keys != null;
    }

    @Override
    public @Nullable PublicKey find(String keyId) {
        Map<String, PublicKey> known = keys;
        PublicKey key = known == null ? null : known.get(keyId);
        if (key == null) {
            refreshForUnknownKey();
        }
        return key;
    }

    @Override
    public void close() {
        refresher.shutdownNow();
        client.close();
    }

    private void refreshForUnknownKey() {
        long now = System.nanoTime();
        long last = lastUnknown.get();
        // Without this limit, tokens with invented key ids could flood user-service with requests.
        if (now - last >= UNKNOWN_KEY_PAUSE.toNanos() && lastUnknown.compareAndSet(last, now)) {
            submit(() -> refresher.execute(this::refresh));
        }
    }

    private void refreshAndPlanNext() {
        refresh();
        Duration pause = loaded() ? REFRESH : FIRST_LOAD_PAUSE;
        submit(() ->
                refresher.schedule(
                        this::refreshAndPlanNext, pause.toMillis(), TimeUnit.MILLISECONDS));
    }

    private static void submit(Runnable submission) {
        try {
            submission.run();
        } catch (RejectedExecutionException _) {
            LOG.debug("Closed; not refreshing the verification keys");
        }
    }

    private void refresh() {
        try {
            keys =
                    JwkSet.parse(
                            client.fetch(HttpRequest.newBuilder(url), InternalTextClient.TIMEOUT));
            outage.succeeded();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (IOException | JoseException | RuntimeException e) {
            // An exception that leaves this method would prevent the next refresh.
            outage.failed(
                    e
                            + (loaded()
                                    ? ". Using the last known keys"
                                    : ". Requests with a token get 503"));
        }
    }
}
