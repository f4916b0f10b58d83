package com.rechain.dao.voting.box.electorate.freeze.lease;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The right of one instance to freeze one electorate. It ends when another instance takes it.
 *
 * @param owner a new id for each attempt, so that an old attempt cannot go on, not even on the same
 *     instance
 * @param attempts the number of attempts so far, including this one
 * @param fixedDecimals the decimals of the amounts in the proposal; null if it names none
 */
public record FreezeLease(
        UUID proposalId,
        UUID spaceId,
        UUID owner,
        Instant weightsAsOf,
        int attempts,
        @Nullable Integer fixedDecimals) {}
