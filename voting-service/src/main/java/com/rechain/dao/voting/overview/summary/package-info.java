/**
 * Summarizes many votes in one request, for lists: turnout, quorum, leader or winners, author, and
 * whether the caller has voted.
 *
 * <p>{@link com.rechain.dao.voting.overview.summary.VoteSummaries} reads each table once for all
 * votes. The reasons are in docs/adr/0056-page-loading.md.
 */
@NullMarked
package com.rechain.dao.voting.overview.summary;

import org.jspecify.annotations.NullMarked;
