/** Benchmarks of ERC-20 token communities, which run against a local chain. */
@NullMarked
package com.rechain.dao.perf.bench.suite.token;

import org.jspecify.annotations.NullMarked;
