/**
 * Takes ballots, counts them and proves the count. Each package uses only those listed before it:
 *
 * <ol>
 *   <li>{@code log}: the public log, with a record of each step of a vote. Start there for a new
 *       kind of record.
 *   <li>{@code box}: a vote's frozen rules, its state, its electorate, and who may see it.
 *   <li>{@code secret}: trustees, keys, encrypted ballots and decryption.
 *   <li>{@code counting}: the running tally, closing, the certified result and its archive.
 *   <li>{@code casting}: the path of a ballot from the request to the receipt.
 *   <li>{@code overview}: lists of votes and voters, and live streams.
 *   <li>{@code meeting}: the desk, the chair, the tellers and the stream of a general meeting.
 *   <li>{@code token}: votes of token holders, with balances and signed ballots.
 * </ol>
 *
 * <p>A published proposal gets a box from {@link
 * com.rechain.dao.voting.box.intake.ProposalEventHandler}. At the start, {@link
 * com.rechain.dao.voting.box.electorate.freeze.ElectorateFreezer} freezes the weights and opens the
 * box. {@link com.rechain.dao.voting.casting.BallotService} checks ballots and has them written in
 * batches. After the end, {@link com.rechain.dao.voting.counting.closing.VoteCloser} recounts them
 * and certifies the result.
 *
 * <p>Meetings and token votes plug into these steps through {@code box.kind}.
 *
 * <p>Rules and voting systems are in the module {@code tally}. The reasons for this design are in
 * docs/adr/0012-vote-path.md.
 */
@NullMarked
package com.rechain.dao.voting;

import org.jspecify.annotations.NullMarked;
