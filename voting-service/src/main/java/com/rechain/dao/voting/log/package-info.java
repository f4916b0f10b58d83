/**
 * The public log, which commits to every step of every vote. The main flow:
 *
 * <ol>
 *   <li>The transaction of a ballot or another step queues its hash with {@link
 *       com.rechain.dao.voting.log.store.LogQueueRows}.
 *   <li>{@link com.rechain.dao.voting.log.sequencer.Sequencer} gives each hash a position, and
 *       signs a checkpoint.
 *   <li>{@link com.rechain.dao.voting.log.witness.CosignatureCollector} has checkpoints cosigned.
 *   <li>{@link com.rechain.dao.voting.log.LogResource} publishes checkpoints, tiles and proofs.
 * </ol>
 *
 * <p>To add a kind of record:
 *
 * <ol>
 *   <li>Name it in {@link com.rechain.dao.tally.record.VoteRecord.Kind}.
 *   <li>Call {@link com.rechain.dao.voting.log.store.LogRecordRows#append} in the transaction of
 *       its step, as {@code box.WithdrawalRows} does. Archives then include it.
 *   <li>Teach it to both verifiers: {@code archive-forms.json}, {@code RecordCheck} in {@code
 *       tally}, and {@code web/src/audit}. If it can change a result, raise the format in {@code
 *       counting.archive.VoteArchives}.
 * </ol>
 *
 * <p>docs/formats/log.md has the formats, and docs/adr/0078-public-log.md the reasons.
 */
@NullMarked
package com.rechain.dao.voting.log;

import org.jspecify.annotations.NullMarked;
