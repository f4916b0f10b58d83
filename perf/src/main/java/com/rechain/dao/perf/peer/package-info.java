/**
 * The baselines ("peers") of the benchmarks: nginx, ImageMagick, bare commits and bare password
 * hashes. Also finds the external programs that they need.
 */
@NullMarked
package com.rechain.dao.perf.peer;

import org.jspecify.annotations.NullMarked;
