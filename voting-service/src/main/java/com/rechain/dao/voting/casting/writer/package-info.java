/**
 * Stores ballots. A voter gets a receipt only after the ballot is committed. One commit for each
 * ballot would be too slow, so many ballots share a transaction: a <i>batch</i>. Here is the path
 * of a ballot from the request to the receipt:
 *
 * <ol>
 *   <li><b>Check.</b> {@link com.rechain.dao.voting.casting.BallotService} checks the choice by the
 *       frozen rules of the proposal. It makes a {@link
 *       com.rechain.dao.voting.box.ballot.SubmittedBallot} of the ballot and passes it to {@link
 *       com.rechain.dao.voting.casting.writer.queue.BallotWriter}.
 *   <li><b>Queue.</b> The writer has a few queues. All ballots of a proposal go through the same
 *       {@link com.rechain.dao.voting.casting.writer.queue.BallotQueue}, so they keep their order.
 *       If the queue is full, the voter gets a 503 at once. If the ballot has no response at its
 *       deadline, {@link com.rechain.dao.voting.casting.writer.queue.BallotDeadlines} sends a 503.
 *   <li><b>Batch.</b> Each queue has a thread, which collects ballots for a few milliseconds.
 *       {@link com.rechain.dao.voting.casting.writer.queue.BatchWriter} passes the batch to {@link
 *       com.rechain.dao.voting.casting.writer.sql.VoteTransaction}, which runs the next four steps
 *       in one transaction.
 *   <li><b>Lock and read.</b> {@link com.rechain.dao.voting.casting.writer.sql.BatchLockRows} locks
 *       the boxes and the electorate entries of the voters. Then it reads the {@link
 *       com.rechain.dao.voting.casting.writer.decision.BatchFacts}: weights, current ballots, used
 *       idempotency keys.
 *   <li><b>Decide.</b> {@link com.rechain.dao.voting.casting.writer.decision.BatchPlan} decides the
 *       ballots one by one, by the {@link
 *       com.rechain.dao.voting.casting.writer.decision.BallotRules}, without reading the database
 *       again. The plan lists everything that must be written.
 *   <li><b>Move the end.</b> Some rules end a vote early or extend it. If these ballots cause that,
 *       {@link com.rechain.dao.voting.casting.writer.sql.VoteEndMover} moves the end, and the batch
 *       is decided again with the new end.
 *   <li><b>Write.</b> {@link com.rechain.dao.voting.casting.writer.sql.BatchWriteRows} writes the
 *       plan: ballots, counters of the tally, events for the outbox, idempotency keys.
 *   <li><b>Respond.</b> After the commit, each voter gets a {@link
 *       com.rechain.dao.voting.box.ballot.CastResponse}: a receipt, or the reason why the ballot
 *       was refused.
 * </ol>
 *
 * <p>If the transaction fails, {@link com.rechain.dao.voting.casting.writer.queue.BatchWriter}
 * retries, and then splits the batch until the failing ballot is isolated. If the database is not
 * available, all ballots in the queue get a 503. If the connection is lost during the commit, the
 * writer looks up whether the ballots were stored. If it cannot find out before the deadline, the
 * voter is asked to send the same ballot again, which counts only once.
 *
 * <p>The packages depend on each other in one direction only: {@code queue}, {@code sql}, {@code
 * decision}. The reasons for this design are in docs/adr/0012-vote-path.md.
 */
@NullMarked
package com.rechain.dao.voting.casting.writer;

import org.jspecify.annotations.NullMarked;
