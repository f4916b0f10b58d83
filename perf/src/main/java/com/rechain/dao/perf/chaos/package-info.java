/**
 * {@code ./dao chaos}. For each {@link com.rechain.dao.perf.chaos.Fault}, a {@link
 * com.rechain.dao.perf.chaos.Round} opens a vote, and {@link com.rechain.dao.perf.chaos.Voters}
 * vote while the fault comes and goes. Once the vote has closed, {@link
 * com.rechain.dao.perf.chaos.Audit} compares what they wanted with all that is stored.
 */
@NullMarked
package com.rechain.dao.perf.chaos;

import org.jspecify.annotations.NullMarked;
