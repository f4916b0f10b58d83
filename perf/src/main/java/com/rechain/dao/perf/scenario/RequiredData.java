package com.rechain.dao.perf.scenario;

import org.jspecify.annotations.Nullable;

/**
 * The data that a test needs before it starts.
 *
 * @param voters number of members with an access token
 * @param proposals number of open proposals
 * @param priorVotes votes cast before, on other proposals
 * @param picture the kind of picture that members upload; null if they upload nothing
 * @param rows rows that the databases must contain
 */
public record RequiredData(
        int voters, int proposals, int priorVotes, @Nullable PictureKind picture, Rows rows) {

    /** The minimum numbers of accounts, proposals and ballots. */
    public record Rows(long users, long proposals, long votes) {}

    @SuppressWarnings({"NullAway", "ConstantValue"}) // Jackson passes null for a missing field
    public RequiredData {
        rows = rows == null ? new Rows(0, 0, 0) : rows;
    }

    /** The number of possible first ballots. */
    long pairs() {
        return (long) voters * proposals;
    }
}
