/** Benchmarks of instances that have just started, and of an idle platform. */
@NullMarked
package com.rechain.dao.perf.bench.suite.lifetime;

import org.jspecify.annotations.NullMarked;
