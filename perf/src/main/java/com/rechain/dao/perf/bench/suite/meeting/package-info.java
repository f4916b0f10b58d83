/** The benchmark of a meeting in which 500 members vote by phone. */
@NullMarked
package com.rechain.dao.perf.bench.suite.meeting;

import org.jspecify.annotations.NullMarked;
