/**
 * {@code ./dao perf plant}: injects faults into a temporary platform, and checks that the diagnosis
 * names each.
 */
@NullMarked
package com.rechain.dao.perf.plant;

import org.jspecify.annotations.NullMarked;
