/**
 * {@code ./dao chaos}. For each {@link com.rechain.dao.perf.chaos.Fault}, a {@link
 * com.rechain.dao.perf.chaos.Round} opens a vote, and {@link com.rechain.dao.perf.chaos.Voters}
 * vote before, during and after the fault. Once the vote has closed, {@link
 * com.rechain.dao.perf.chaos.Audit} compares the ballots they sent with the stored data.
 */
@NullMarked
package com.rechain.dao.perf.chaos;

import org.jspecify.annotations.NullMarked;
