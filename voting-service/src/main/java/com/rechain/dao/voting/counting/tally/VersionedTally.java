package com.rechain.dao.voting.counting.tally;

/**
 * A running tally as it was read from the database.
 *
 * @param version the read includes every commit before this instant, in microseconds on the
 *     primary's clock
 * @param isFinal whether it can no longer change, because the vote has a result or was canceled
 */
public record VersionedTally(TallyView view, long version, boolean isFinal) {}
