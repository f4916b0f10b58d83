/**
 * Tells lists how many votes stand, in one request: turnout, quorum, leader or winners, author, and
 * whether the caller has voted.
 *
 * <p>{@link com.rechain.dao.voting.overview.summary.VoteSummaries} reads each table once for all
 * votes. The reasons are in docs/adr/0062-summarize-the-votes-of-a-list-in-one-request.md.
 */
@NullMarked
package com.rechain.dao.voting.overview.summary;

import org.jspecify.annotations.NullMarked;
