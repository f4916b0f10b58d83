package com.rechain.dao.user.spaces.voting.electorate;

import com.rechain.dao.user.spaces.core.weight.Weight;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A page of an electorate, by user id.
 *
 * @param next the {@code after} of the next page; null on the last one. A page before the last can
 *     have fewer entries than the limit, even none.
 * @param weightDecimals the decimals that the weights had at that instant
 * @param hasDelegations false if the space has never had a delegation
 */
public record ElectorateView(
        Instant at,
        List<Entry> entries,
        @Nullable UUID next,
        int weightDecimals,
        @Nullable String weightUnit,
        boolean hasDelegations) {
    /** A voter with a weight above 0. */
    public record Entry(UUID userId, Weight weight) {}
}
