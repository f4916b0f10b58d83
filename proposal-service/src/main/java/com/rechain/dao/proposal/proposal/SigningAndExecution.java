package com.rechain.dao.proposal.proposal;

import com.rechain.dao.proposal.proposal.content.FrozenSettings;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The part of a proposal that tracks its signatures before the vote and its actions after it.
 *
 * @param frozenSettings the frozen settings of the space for both, if any
 * @param actionsHash SHA-256 of the frozen actions; null in a draft and without actions
 * @param signatures how many members have signed
 * @param executedAt when the last action was done, if it is
 * @param veto who vetoed the actions, if they were vetoed
 */
public record SigningAndExecution(
        @Nullable FrozenSettings frozenSettings,
        @Nullable String actionsHash,
        int signatures,
        @Nullable Instant executedAt,
        @Nullable Cancellation veto) {}
