package com.rechain.dao.tally.verify.token;

import com.rechain.dao.tally.chain.node.NodeException;
import java.time.Duration;
import java.util.function.Supplier;

/** Retries a call to a busy blockchain node, so that a long scan survives an HTTP 429. */
record Backoff(Pause pause) {

    private static final int LONGEST_PAUSE_SECONDS = 32;

    interface Pause {
        void take(Duration length) throws InterruptedException;
    }

    <T> T call(Supplier<T> call) throws InterruptedException {
        for (int seconds = 1; ; seconds *= 2) {
            try {
                return call.get();
            } catch (NodeException e) {
                if (!e.isTemporary() || seconds > LONGEST_PAUSE_SECONDS) {
                    throw e;
                }
                pause.take(Duration.ofSeconds(seconds));
            }
        }
    }
}
