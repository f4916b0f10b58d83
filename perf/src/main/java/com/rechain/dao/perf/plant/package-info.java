/**
 * {@code ./dao perf plant}: injects faults into a platform of its own, and checks that the
 * diagnosis names each.
 */
@NullMarked
package com.rechain.dao.perf.plant;

import org.jspecify.annotations.NullMarked;
