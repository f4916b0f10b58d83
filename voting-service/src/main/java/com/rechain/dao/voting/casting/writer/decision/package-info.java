/**
 * The rules that decide a batch of ballots. All code here is pure: it gets what the transaction has
 * read ({@link com.rechain.dao.voting.casting.writer.decision.BatchFacts}) and returns what to
 * write ({@link com.rechain.dao.voting.casting.writer.decision.BatchPlan}).
 */
@NullMarked
package com.rechain.dao.voting.casting.writer.decision;

import org.jspecify.annotations.NullMarked;
