/**
 * Closes votes: locks the box, counts all ballots again, compares with the counters, and certifies
 * the result.
 */
@NullMarked
package com.rechain.dao.voting.counting.closing;

import org.jspecify.annotations.NullMarked;
