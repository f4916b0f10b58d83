package com.rechain.dao.user.chain.reading;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The balances of an ERC-20 token at one block, or the pending job that reads them.
 *
 * @param readAt the time that determines a vote's block; null for a daily reading
 * @param progress null until the block is known
 * @param failures the number of consecutive failed attempts
 * @param failure a readable cause of the last failure
 * @param dueAt when a worker may next claim the job
 */
public record BalanceReading(
        UUID id,
        UUID tokenId,
        Kind kind,
        @Nullable Instant readAt,
        boolean isComplete,
        @Nullable BalanceReadingProgress progress,
        WaitingFor waitingFor,
        int failures,
        @Nullable String failure,
        Instant dueAt,
        Instant createdAt) {

    /** The reason for a reading. Each kind has its own workers and its own share of the quota. */
    public enum Kind {
        VOTE,
        DAILY
    }

    /** Whether its balances have failed to add up after all rescans. */
    public boolean isMismatched() {
        return !isComplete
                && progress != null
                && progress.rescans() > BalanceReadingProgress.MAX_RESCANS;
    }

    /** The block and the sums of a complete reading. */
    public BalanceReadingProgress result() {
        if (!isComplete || progress == null) {
            throw new IllegalStateException("Reading " + id + " is not complete");
        }
        return progress;
    }
}
