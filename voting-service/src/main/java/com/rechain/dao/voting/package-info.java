/**
 * Counts votes. The main flow:
 *
 * <ol>
 *   <li>{@link com.rechain.dao.voting.box.intake.ProposalEventHandler} creates a ballot box for a
 *       published proposal. If a request comes before the event, {@link
 *       com.rechain.dao.voting.box.Boxes} creates it.
 *   <li>{@link com.rechain.dao.voting.box.electorate.freeze.ElectorateFreezer} freezes who may vote
 *       with what weight, and opens the box.
 *   <li>{@link com.rechain.dao.voting.casting.BallotResource} checks a ballot by the frozen rules
 *       and passes it to {@link com.rechain.dao.voting.casting.writer.queue.BallotWriter}, which writes
 *       many ballots in one transaction and responds after the commit. The package {@link
 *       com.rechain.dao.voting.casting.writer} has the details.
 *   <li>{@link com.rechain.dao.voting.counting.tally.TallyService} shows the running tally from the
 *       counters, and {@link com.rechain.dao.voting.overview.stream.LiveVotes} sends it to those who watch.
 *   <li>{@link com.rechain.dao.voting.counting.closing.VoteCloser} counts all ballots again after the end,
 *       compares with the counters and certifies the result.
 *   <li>Each of these steps goes into the public log: see {@link com.rechain.dao.voting.log}.
 * </ol>
 *
 * <p>The reasons for this design are in docs/adr/0012-vote-path.md.
 */
@NullMarked
package com.rechain.dao.voting;

import org.jspecify.annotations.NullMarked;
