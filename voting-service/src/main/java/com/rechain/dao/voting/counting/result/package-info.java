/**
 * Closes votes: counts all ballots again, compares with the counters, and certifies the result.
 * Shows certified results over HTTP.
 */
@NullMarked
package com.rechain.dao.voting.counting.result;

import org.jspecify.annotations.NullMarked;
