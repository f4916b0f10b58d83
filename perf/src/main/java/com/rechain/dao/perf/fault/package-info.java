/**
 * Injects faults from outside, for {@code ./dao chaos} and {@code ./dao perf plant}: no service,
 * image or chart contains fault code. A method that starts a lasting fault returns an {@link
 * AutoCloseable} that ends it.
 */
@NullMarked
package com.rechain.dao.perf.fault;

import org.jspecify.annotations.NullMarked;
