/** Shared parts of all benchmarks: declarations, rounds, a temporary platform, and requests. */
@NullMarked
package com.rechain.dao.perf.bench.trial;

import org.jspecify.annotations.NullMarked;
