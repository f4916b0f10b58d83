/**
 * Computes the data to seed: accounts, spaces, proposals, delegations and ballots, as pure
 * functions of the sizes and a seed.
 */
@NullMarked
package com.rechain.dao.perf.seed.layout;

import org.jspecify.annotations.NullMarked;
