package com.rechain.dao.gateway.proxy.health;

import com.rechain.dao.platform.warmup.WarmUpRequests;
import java.net.URI;
import java.time.Duration;

/**
 * Sends requests to the gateway itself after its start, so that its code is compiled before callers
 * arrive. Most responses come from the micro-cache, so the services get few requests.
 */
public final class WarmUp {
    private static final String LIST = "/api/v1/proposals";
    private static final int FORWARD_EVERY = 10;
    private static final int PAGE_SIZES = 100;

    private volatile boolean over;

    public boolean isOver() {
        return over;
    }

    /**
     * Starts the warm-up in the background.
     *
     * @param gateway the address of this gateway
     * @param afterwards runs at the end, before {@link #isOver} becomes true
     */
    public void start(URI gateway, Duration time, Runnable afterwards) {
        if (!time.isPositive()) {
            over = true;
            return;
        }
        WarmUpRequests requests = new WarmUpRequests(() -> gateway, WarmUp::path);
        Thread.ofPlatform()
                .daemon()
                .name("warm-up")
                .start(() -> {
                    try {
                        requests.send(time);
                    } catch (InterruptedException _) {
                        Thread.currentThread().interrupt();
                    } finally {
                        afterwards.run();
                        over = true;
                    }
                });
    }

    /** Every tenth request asks for another page size, which is not in the cache. */
    private static String path(int n) {
        return n % FORWARD_EVERY == 0
                ? LIST + "?limit=" + (1 + n / FORWARD_EVERY % PAGE_SIZES)
                : LIST;
    }
}
