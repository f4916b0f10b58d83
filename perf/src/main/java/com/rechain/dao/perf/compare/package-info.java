/**
 * Compares a candidate with a base, for {@code bench --compare}, {@code perf verify} and {@code
 * perf report}.
 */
@NullMarked
package com.rechain.dao.perf.compare;

import org.jspecify.annotations.NullMarked;
