/** The benchmark of secret votes. */
@NullMarked
package com.rechain.dao.perf.bench.suite.secret;

import org.jspecify.annotations.NullMarked;
