/** The benchmark of a hall full of phones. */
@NullMarked
package com.rechain.dao.perf.bench.suite.meeting;

import org.jspecify.annotations.NullMarked;
