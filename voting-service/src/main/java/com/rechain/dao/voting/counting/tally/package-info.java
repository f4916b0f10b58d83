/**
 * The running tally: shows and announces how a vote stands, from counters that change with each
 * ballot.
 */
@NullMarked
package com.rechain.dao.voting.counting.tally;

import org.jspecify.annotations.NullMarked;
