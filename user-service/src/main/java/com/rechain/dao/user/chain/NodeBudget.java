package com.rechain.dao.user.chain;

import com.rechain.dao.platform.limit.TokenBucket;
import com.rechain.dao.tally.chain.node.Nodes;
import java.time.Duration;

/**
 * A blockchain RPC client whose calls count against a share of the operator's daily quota. Each
 * purpose has its own share, so daily scans cannot use up the calls that votes need.
 *
 * @param credits the remaining share, in the units of {@link #creditsFor}
 */
public record NodeBudget(Nodes nodes, TokenBucket credits) {
    private static final int CREDITS_PER_PLAIN_CALL = 80;

    /** The reason for calling nodes, with its percentage of the quota and its timeout. */
    public enum Purpose {
        LOOKUP(10, Duration.ofSeconds(5)),
        DAILY(40, Duration.ofSeconds(30)),
        VOTE(50, Duration.ofSeconds(30));

        private final int percent;
        private final Duration timeout;

        Purpose(int percent, Duration timeout) {
            this.percent = percent;
            this.timeout = timeout;
        }

        Duration timeout() {
            return timeout;
        }

        TokenBucket shareOf(long callsPerDay) {
            return new TokenBucket(
                    callsPerDay * CREDITS_PER_PLAIN_CALL * percent / 100,
                    Duration.ofDays(1),
                    System.nanoTime());
        }
    }

    /** Providers charge more for some methods. These are Infura's prices. */
    static int creditsFor(String method) {
        return switch (method) {
            case "eth_getLogs" -> 255;
            case "eth_getBlockReceipts" -> 1_000;
            default -> CREDITS_PER_PLAIN_CALL;
        };
    }

    /** The time to wait before further calls; zero while the share is not used up. */
    public Duration delay() {
        return Duration.ofNanos(credits.delay(System.nanoTime()));
    }
}
