/** Measures whether more instances of a service carry more load. */
@NullMarked
package com.rechain.dao.perf.bench.suite.scaling;

import org.jspecify.annotations.NullMarked;
