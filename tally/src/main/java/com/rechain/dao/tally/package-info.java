/**
 * Counts and decides votes exactly, and lets others verify the results. The library uses no
 * framework, no floating point and no clock.
 *
 * <p>Programs use the package {@link com.rechain.dao.tally.api}. Types of other packages that were
 * released up to the commit {@code 84c56053} stay as they were there; everything newer is internal.
 *
 * <p>The code is in the modules {@code counting}, {@code proofs}, {@code chain} and {@code
 * verifier}.
 */
@NullMarked
package com.rechain.dao.tally;

import org.jspecify.annotations.NullMarked;
