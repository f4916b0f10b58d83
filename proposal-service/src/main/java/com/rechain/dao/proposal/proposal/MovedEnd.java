package com.rechain.dao.proposal.proposal;

import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import java.time.Instant;

/**
 * Records that the end of a vote was moved. The current end is in {@code Wording.endsAt}.
 *
 * @param scheduledEndsAt the end that was published
 * @param decidedAt when the end was last moved
 */
@Embeddable
public record MovedEnd(
        @Column(name = "scheduled_ends_at") Instant scheduledEndsAt,
        @Column(name = "end_moved_at") Instant decidedAt) {}
