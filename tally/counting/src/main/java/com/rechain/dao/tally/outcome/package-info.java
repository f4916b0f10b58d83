/**
 * The outcome of a vote, with all numbers that led to it. A {@link
 * com.rechain.dao.tally.outcome.Decision} has the winners, the thresholds that were compared
 * ({@link com.rechain.dao.tally.outcome.Bars}) and the steps of the count ({@link
 * com.rechain.dao.tally.outcome.Trace}). {@link com.rechain.dao.tally.outcome.ResultJson} writes it
 * as the result document.
 */
@NullMarked
package com.rechain.dao.tally.outcome;

import org.jspecify.annotations.NullMarked;
