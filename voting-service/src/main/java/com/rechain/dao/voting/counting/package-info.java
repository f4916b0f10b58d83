/**
 * Turns ballots into numbers. {@code tally} shows a running vote from its counters. After the end,
 * {@code closing} recounts the ballots and certifies the result. {@code result} stores and serves
 * it, {@code explanation} puts its arithmetic into words, and {@code archive} packs the evidence
 * for the verifier. {@code example} counts sample votes for the API's description.
 */
@NullMarked
package com.rechain.dao.voting.counting;

import org.jspecify.annotations.NullMarked;
