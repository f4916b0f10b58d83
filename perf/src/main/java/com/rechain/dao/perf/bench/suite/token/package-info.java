/** The rows of token communities, which run against a local chain. */
@NullMarked
package com.rechain.dao.perf.bench.suite.token;

import org.jspecify.annotations.NullMarked;
