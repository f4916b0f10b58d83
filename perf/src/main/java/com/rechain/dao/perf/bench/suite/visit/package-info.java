/** The cost of whole visits, with the requests that the web app sends. */
@NullMarked
package com.rechain.dao.perf.bench.suite.visit;

import org.jspecify.annotations.NullMarked;
