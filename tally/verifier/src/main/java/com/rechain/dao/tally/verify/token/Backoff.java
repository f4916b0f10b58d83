package com.rechain.dao.tally.verify.token;

import com.rechain.dao.tally.chain.node.NodeException;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * Repeats a call while a node limits its rate, so that a scan of hours does not end at the first
 * 429.
 */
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
