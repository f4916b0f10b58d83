/**
 * The internal code behind the package {@code api} and {@code ./dao tally}. {@link
 * com.rechain.dao.tally.engine.ExtendedRules} joins the released rules with those added later, and
 * {@link com.rechain.dao.tally.engine.VoteCount} counts ballots under them.
 */
@NullMarked
package com.rechain.dao.tally.engine;

import org.jspecify.annotations.NullMarked;
