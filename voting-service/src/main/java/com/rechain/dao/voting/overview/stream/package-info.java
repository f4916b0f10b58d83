/**
 * Live streams of running tallies, as server-sent events.
 *
 * <ol>
 *   <li>{@link com.rechain.dao.voting.overview.stream.StreamResource} checks who may see the vote,
 *       by the rules of {@code /tally}, and opens a {@link
 *       com.rechain.dao.voting.overview.stream.connection.StreamSubscriber}.
 *   <li>{@link com.rechain.dao.voting.overview.stream.LiveTallyFeeds} has a {@link
 *       com.rechain.dao.voting.overview.stream.VoteFeed} for each vote that is watched on this
 *       instance. It is notified of changes by {@link com.rechain.dao.voting.box.VoteChanges}, and
 *       reads the tally once for all viewers, at most once a second ({@link
 *       com.rechain.dao.voting.overview.stream.ReadThrottle}).
 *   <li>{@link com.rechain.dao.voting.overview.stream.EventDelivery} passes the event on to all
 *       viewers who may still see the vote.
 *   <li>A viewer sends the newest event when its client has taken the one before.
 * </ol>
 *
 * <p>A stream has neither a thread nor a timer nor a database connection of its own.
 */
@NullMarked
package com.rechain.dao.voting.overview.stream;

import org.jspecify.annotations.NullMarked;
