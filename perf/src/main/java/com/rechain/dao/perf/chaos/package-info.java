/**
 * {@code ./dao chaos}. For each {@link com.rechain.dao.perf.chaos.Fault}, a {@link
 * com.rechain.dao.perf.chaos.ChaosRound} opens an ordinary vote, a vote in a meeting and a token
 * vote. On each, {@link com.rechain.dao.perf.chaos.ChaosVoters} vote before, during and after the
 * fault. Once the votes have closed, {@link com.rechain.dao.perf.chaos.ChaosAudit} compares the
 * ballots they sent with the stored data.
 *
 * <p>Voters and audit are the same for all three kinds. The differences are in the implementations
 * of {@link com.rechain.dao.perf.chaos.ChaosVote}.
 */
@NullMarked
package com.rechain.dao.perf.chaos;

import org.jspecify.annotations.NullMarked;
