/**
 * The benchmarks, by subject: {@code read} for public reads, {@code session} for sign-ins, {@code
 * vote} for ballots and tallies, {@code notification} for notifying many members, {@code upload}
 * for pictures, {@code resource} for resource use under load, and {@code lifetime} for new and idle
 * instances.
 *
 * <p>Each benchmark declares its goals in one place. It measures in rounds, and measures its peer
 * (the baseline) in every round too.
 */
@NullMarked
package com.rechain.dao.perf.bench.suite;

import org.jspecify.annotations.NullMarked;
