/** Serves and announces running tallies, from counters that change with each ballot. */
@NullMarked
package com.rechain.dao.voting.counting.tally;

import org.jspecify.annotations.NullMarked;
