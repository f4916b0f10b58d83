/** Exact fractions, so that no count depends on rounding. */
@NullMarked
package com.rechain.dao.tally.exact;

import org.jspecify.annotations.NullMarked;
