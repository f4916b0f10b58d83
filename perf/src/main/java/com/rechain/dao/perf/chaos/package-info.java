/**
 * {@code ./dao chaos}. For each {@link com.rechain.dao.perf.chaos.Fault}, a {@link
 * com.rechain.dao.perf.chaos.ChaosRound} opens a vote, and {@link
 * com.rechain.dao.perf.chaos.ChaosVoters} vote before, during and after the fault. Once the vote
 * has closed, {@link com.rechain.dao.perf.chaos.ChaosAudit} compares the ballots they sent with the
 * stored data.
 */
@NullMarked
package com.rechain.dao.perf.chaos;

import org.jspecify.annotations.NullMarked;
