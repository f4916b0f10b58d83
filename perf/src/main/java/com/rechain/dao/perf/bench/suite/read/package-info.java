/** Benchmarks of anonymous requests: health page, lists, caches and connections. */
@NullMarked
package com.rechain.dao.perf.bench.suite.read;

import org.jspecify.annotations.NullMarked;
