package com.rechain.dao.proposal.proposal;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** When a proposal was created, published, started and so on; null for steps not reached. */
public record ProposalTimestamps(
        Instant createdAt,
        Instant updatedAt,
        @Nullable Instant publishedAt,
        @Nullable Instant startedAt,
        @Nullable Cancellation cancellation,
        @Nullable Instant concludedAt) {}
