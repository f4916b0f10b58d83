/** The faults of {@code ./dao chaos}, and the platform that they hit. */
@NullMarked
package com.rechain.dao.perf.chaos.fault;

import org.jspecify.annotations.NullMarked;
