package com.rechain.dao.proposal.proposal;

import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A lease on a proposal's execution, so that only one instance runs its actions.
 *
 * @param dueAt when the scheduler checks the proposal next; null for never
 * @param leasedUntil when the lease ends; null if there is none
 */
@Embeddable
public record ExecutionLease(
        @Column(name = "due_at") @Nullable Instant dueAt,
        @Column(name = "leased_until") @Nullable Instant leasedUntil) {
    static final ExecutionLease NONE = new ExecutionLease(null, null);

    /** Whether an instance holds the lease at {@code now}. */
    public boolean isHeldAt(Instant now) {
        return leasedUntil != null && now.isBefore(leasedUntil);
    }

    /** Whether the current lease is the one that ends at {@code until}. */
    public boolean isHeldUntil(Instant until) {
        return until.equals(leasedUntil);
    }
}
